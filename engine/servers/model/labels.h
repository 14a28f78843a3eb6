#pragma once

// Label sets: sorted by name, no empty values, no duplicate names.

#include "base/json.h"

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <iterator>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::model {

inline constexpr char metricNameLabel[] = "__name__";
inline constexpr char alertNameLabel[] = "alertname";

/// One immutable block of memory, shared by all copies: a copy costs one increment and may go to another thread.
/// What changes a set makes a new block; for more than one change use a LabelsBuilder.
class Labels {
public:
    using Pair = std::pair<std::string, std::string>;
    using View = std::pair<std::string_view, std::string_view>;

    /// Walks over the pairs. The views live as long as any copy of the set.
    class Iterator {
    public:
        using value_type = View;
        using difference_type = std::ptrdiff_t;
        using reference = View;
        using pointer = const View*;
        using iterator_category = std::forward_iterator_tag;

        Iterator() = default;
        const View& operator*() const { return m_pair; }
        const View* operator->() const { return &m_pair; }
        Iterator& operator++();
        Iterator operator++(int);
        bool operator==(const Iterator& other) const { return m_at == other.m_at; }

    private:
        friend class Labels;
        Iterator(const char* at, const char* end);
        void read();

        const char* m_at = nullptr;   ///< of the pair
        const char* m_next = nullptr; ///< behind it
        const char* m_end = nullptr;
        View m_pair;
    };

    Labels() = default;
    Labels(std::initializer_list<Pair> pairs);
    Labels(const Labels& other) noexcept : m_block(other.m_block) { retain(); }
    Labels(Labels&& other) noexcept : m_block(std::exchange(other.m_block, nullptr)) {}
    Labels& operator=(const Labels& other) noexcept;
    Labels& operator=(Labels&& other) noexcept;
    ~Labels() { release(); }

    /// Sorts; drops empty values; of a name given twice the last stays.
    static Labels from(std::vector<Pair> pairs);
    static Labels fromViews(std::vector<View> pairs);
    /// As given: sorted by name, each name once, no empty value.
    static Labels fromSorted(std::span<const View> pairs);

    /// The value, or "" where the label is missing (the two mean the same).
    std::string_view get(std::string_view name) const;
    bool has(std::string_view name) const { return !get(name).empty(); }
    /// An empty value removes the label.
    void set(std::string_view name, std::string_view value);
    void remove(std::string_view name);

    bool empty() const { return m_block == nullptr; }
    std::size_t size() const { return m_block == nullptr ? 0 : m_block->count; }
    Iterator begin() const { return {data(), dataEnd()}; }
    Iterator end() const { return {dataEnd(), dataEnd()}; }
    /// Memory of the block, in bytes.
    std::size_t bytes() const { return m_block == nullptr ? 0 : sizeof(Block) + m_block->size; }

    /// XXH64 of name 0xFF value 0xFF …: Prometheus' labelsHash and Alertmanager's alert hash.
    std::uint64_t hash() const;
    /// FNV-1a of the same bytes: Alertmanager's fingerprint.
    std::uint64_t fingerprint() const;

    /// {a="x", b="y"} with Go-quoted values: both programs' LabelSet.String.
    std::string toString() const;
    /// name{a="x", b="y"}: promql's metric form.
    std::string toMetricString() const;

    /// By name and value pair after pair, shorter first: labels.Compare of Prometheus.
    std::strong_ordering operator<=>(const Labels& other) const;
    bool operator==(const Labels& other) const;

private:
    /// Followed by `size` bytes: of each pair the length and text of the name, then of the value.
    struct Block {
        std::uint32_t owners; ///< counted atomically
        std::uint32_t count;
        std::uint32_t size;
    };

    const char* data() const { return m_block == nullptr ? nullptr : reinterpret_cast<const char*>(m_block + 1); }
    const char* dataEnd() const { return m_block == nullptr ? nullptr : data() + m_block->size; }
    void retain() const noexcept;
    void release() noexcept;

    Block* m_block = nullptr; ///< null = no label
};

/// Changes a set in place; the block is made once, at the end.
class LabelsBuilder {
public:
    explicit LabelsBuilder(Labels base = {}) : m_base(std::move(base)), m_pairs(m_base.begin(), m_base.end()) {}

    /// An empty value removes the label. Both texts are copied.
    void set(std::string_view name, std::string_view value);
    void remove(std::string_view name);
    std::string_view get(std::string_view name) const;
    Labels labels() const { return Labels::fromSorted(m_pairs); }

private:
    std::vector<Labels::View>::iterator find(std::string_view name);
    std::string_view keep(std::string_view text);

    Labels m_base; ///< keeps its views alive
    std::vector<Labels::View> m_pairs;
    std::vector<std::unique_ptr<char[]>> m_texts; ///< behind the views of what was set
};

/// Returns the labels in a JSON object of names and values, or no labels if `object` is something else.
Labels labelsFromJson(const json::Value& object);

/// 16 hexadecimal digits.
std::string fingerprintText(std::uint64_t fingerprint);

/// Order of Alertmanager's LabelSet.Before: fewer labels first, then the first difference.
bool labelSetBefore(const Labels& a, const Labels& b);

/// [a-zA-Z_][a-zA-Z0-9_]*
bool isValidLabelName(std::string_view name);
/// [a-zA-Z_:][a-zA-Z0-9_:]*
bool isValidMetricName(std::string_view name);

} // namespace halab::model
