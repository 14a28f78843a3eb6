#include "model/labels.h"

#include "base/gotext.h"
#include "base/hash.h"

#include <algorithm>
#include <compare>
#include <cstring>
#include <new>

namespace halab::model {

namespace {

    constexpr char labelSeparator = '\xff';

    using View = Labels::View;

    bool pairBefore(const View& pair, std::string_view name) { return pair.first < name; }

    // A length is one byte, or 0xFF and four more.
    constexpr std::size_t shortMax = 254;

    std::size_t encodedSize(std::string_view text) { return text.size() + (text.size() <= shortMax ? 1 : 5); }

    char* encode(char* at, std::string_view text)
    {
        const auto size = static_cast<std::uint32_t>(text.size());
        if (text.size() <= shortMax) {
            *at++ = static_cast<char>(size);
        } else {
            *at++ = static_cast<char>(0xff);
            std::memcpy(at, &size, sizeof size);
            at += sizeof size;
        }
        return std::copy(text.begin(), text.end(), at); // also where there is no text, and no place of it
    }

    /// The text at `at`, which then stands behind it.
    std::string_view decode(const char*& at)
    {
        std::uint32_t size = static_cast<unsigned char>(*at++);
        if (size > shortMax) {
            std::memcpy(&size, at, sizeof size);
            at += sizeof size;
        }
        const std::string_view text(at, size);
        at += size;
        return text;
    }

    /// How many bytes two texts have in common at their beginnings.
    std::size_t commonBytes(std::string_view a, std::string_view b)
    {
        const auto size = std::min(a.size(), b.size());
        std::size_t at = 0;
        for (std::uint64_t left = 0, right = 0; size - at >= sizeof left; at += sizeof left) {
            std::memcpy(&left, a.data() + at, sizeof left);
            std::memcpy(&right, b.data() + at, sizeof right);
            if (left != right)
                break;
        }
        while (at < size && a[at] == b[at])
            ++at;
        return at;
    }

    bool isNameStart(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }
    bool isNameDigit(char c) { return c >= '0' && c <= '9'; }

    bool isValidName(std::string_view name, bool withColon)
    {
        if (name.empty() || isNameDigit(name.front()))
            return false;
        return std::all_of(name.begin(), name.end(),
            [&](char c) { return isNameStart(c) || isNameDigit(c) || (withColon && c == ':'); });
    }

    void appendPair(std::string& out, const View& pair)
    {
        if (out.back() != '{')
            out += ", ";
        out += pair.first;
        out += '=';
        out += goQuote(pair.second);
    }

} // namespace

Labels::Iterator::Iterator(const char* at, const char* end) : m_at(at), m_end(end) { read(); }

void Labels::Iterator::read()
{
    if (m_at == m_end)
        return;
    m_next = m_at;
    m_pair.first = decode(m_next);
    m_pair.second = decode(m_next);
}

Labels::Iterator& Labels::Iterator::operator++()
{
    m_at = m_next;
    read();
    return *this;
}

Labels::Iterator Labels::Iterator::operator++(int)
{
    auto before = *this;
    ++*this;
    return before;
}

// The compilers' own functions: std::atomic_ref is missing in libc++ 18, which compiles the page for browsers.
void Labels::retain() const noexcept
{
    if (m_block != nullptr)
        __atomic_fetch_add(&m_block->owners, 1, __ATOMIC_RELAXED);
}

void Labels::release() noexcept
{
    if (m_block == nullptr)
        return;
    if (__atomic_fetch_sub(&m_block->owners, 1, __ATOMIC_ACQ_REL) == 1)
        ::operator delete(m_block);
    m_block = nullptr;
}

Labels& Labels::operator=(const Labels& other) noexcept
{
    return *this = Labels(other); // copies first, because `other` may be this object
}

Labels& Labels::operator=(Labels&& other) noexcept
{
    std::swap(m_block, other.m_block);
    return *this;
}

Labels::Labels(std::initializer_list<Pair> pairs)
{
    *this = fromViews(std::vector<View>(pairs.begin(), pairs.end()));
}

Labels Labels::from(std::vector<Pair> pairs) { return fromViews(std::vector<View>(pairs.begin(), pairs.end())); }

Labels Labels::fromViews(std::vector<View> pairs)
{
    const auto before = [](const View& a, const View& b) { return a.first < b.first; };
    if (!std::is_sorted(pairs.begin(), pairs.end(), before))
        std::stable_sort(pairs.begin(), pairs.end(), before);
    std::size_t kept = 0;
    for (std::size_t i = 0; i < pairs.size(); ++i) {
        const bool isLastOfName = i + 1 == pairs.size() || pairs[i + 1].first != pairs[i].first;
        if (isLastOfName && !pairs[i].second.empty())
            pairs[kept++] = pairs[i];
    }
    return fromSorted(std::span(pairs).first(kept));
}

Labels Labels::fromSorted(std::span<const View> pairs)
{
    Labels labels;
    if (pairs.empty())
        return labels;
    std::size_t size = 0;
    for (const auto& [name, value] : pairs)
        size += encodedSize(name) + encodedSize(value);
    labels.m_block = new (::operator new(sizeof(Block) + size))
        Block{1, static_cast<std::uint32_t>(pairs.size()), static_cast<std::uint32_t>(size)};
    auto* at = reinterpret_cast<char*>(labels.m_block + 1);
    for (const auto& [name, value] : pairs)
        at = encode(encode(at, name), value);
    return labels;
}

std::string_view Labels::get(std::string_view name) const
{
    const char* at = data();
    for (const char* const end = dataEnd(); at != end;) {
        const auto candidate = decode(at);
        const auto value = decode(at);
        if (candidate == name)
            return value;
    }
    return {};
}

void Labels::set(std::string_view name, std::string_view value)
{
    std::vector<View> pairs(begin(), end());
    const auto at = std::lower_bound(pairs.begin(), pairs.end(), name, pairBefore);
    const bool isThere = at != pairs.end() && at->first == name;
    if (value.empty()) {
        if (!isThere)
            return;
        pairs.erase(at);
    } else if (isThere) {
        at->second = value;
    } else {
        pairs.emplace(at, name, value);
    }
    *this = fromSorted(pairs);
}

void Labels::remove(std::string_view name)
{
    // Every answer of a function loses its name: the bytes around the pair are copied.
    const char* at = data();
    for (const char* const last = dataEnd(); at != last;) {
        const char* const pair = at;
        const bool isIt = decode(at) == name;
        decode(at);
        if (!isIt)
            continue;
        const auto before = static_cast<std::size_t>(pair - data()), behind = static_cast<std::size_t>(last - at);
        if (before + behind == 0)
            return release();
        auto* const block = new (::operator new(sizeof(Block) + before + behind))
            Block{1, m_block->count - 1, static_cast<std::uint32_t>(before + behind)};
        auto* const out = reinterpret_cast<char*>(block + 1);
        std::memcpy(out, data(), before);
        std::memcpy(out + before, at, behind);
        release();
        m_block = block;
        return;
    }
}

std::uint64_t Labels::hash() const
{
    // As long as the block, whose lengths are replaced by separators.
    constexpr std::size_t onStack = 1024;
    char buffer[onStack];
    std::string large;
    char* out = buffer;
    if (const auto size = bytes(); size > onStack) {
        large.resize(size);
        out = large.data();
    }
    char* at = out;
    for (const auto& [name, value] : *this)
        for (const auto text : {name, value}) {
            at = std::copy(text.begin(), text.end(), at);
            *at++ = labelSeparator;
        }
    return xxh64({out, static_cast<std::size_t>(at - out)});
}

std::uint64_t Labels::fingerprint() const
{
    constexpr std::string_view separator(&labelSeparator, 1);
    auto state = fnv1aOffset;
    for (const auto& [name, value] : *this) {
        state = fnv1a(name, state);
        state = fnv1a(separator, state);
        state = fnv1a(value, state);
        state = fnv1a(separator, state);
    }
    return state;
}

std::string Labels::toString() const
{
    std::string out = "{";
    for (const auto& pair : *this)
        appendPair(out, pair);
    out += '}';
    return out;
}

std::string Labels::toMetricString() const
{
    std::string out(get(metricNameLabel));
    if (!out.empty() && size() == 1)
        return out;
    out += '{';
    for (const auto& pair : *this)
        if (pair.first != metricNameLabel)
            appendPair(out, pair);
    out += '}';
    return out;
}

std::strong_ordering Labels::operator<=>(const Labels& other) const
{
    if (m_block == other.m_block)
        return std::strong_ordering::equal;
    // Sets of one metric begin alike: the bytes say where they differ, and the text there decides.
    const std::string_view mine(data(), static_cast<std::size_t>(dataEnd() - data()));
    const std::string_view theirs(other.data(), static_cast<std::size_t>(other.dataEnd() - other.data()));
    const auto same = commonBytes(mine, theirs);
    if (same == std::min(mine.size(), theirs.size()))
        return size() <=> other.size();
    const char* at = mine.data();
    std::size_t begin = 0;
    for (; static_cast<std::size_t>(at - mine.data()) <= same; decode(at))
        begin = static_cast<std::size_t>(at - mine.data());
    const char* left = mine.data() + begin;
    const char* right = theirs.data() + begin;
    return decode(left) <=> decode(right);
}

bool Labels::operator==(const Labels& other) const
{
    if (m_block == other.m_block)
        return true;
    return std::string_view(data(), static_cast<std::size_t>(dataEnd() - data()))
        == std::string_view(other.data(), static_cast<std::size_t>(other.dataEnd() - other.data()));
}

std::vector<Labels::View>::iterator LabelsBuilder::find(std::string_view name)
{
    return std::lower_bound(m_pairs.begin(), m_pairs.end(), name, pairBefore);
}

std::string_view LabelsBuilder::keep(std::string_view text)
{
    auto copy = std::make_unique<char[]>(text.size());
    std::copy(text.begin(), text.end(), copy.get());
    return {m_texts.emplace_back(std::move(copy)).get(), text.size()};
}

void LabelsBuilder::set(std::string_view name, std::string_view value)
{
    if (value.empty()) {
        remove(name);
        return;
    }
    const auto at = find(name);
    if (at != m_pairs.end() && at->first == name)
        at->second = keep(value);
    else
        m_pairs.insert(at, {keep(name), keep(value)});
}

void LabelsBuilder::remove(std::string_view name)
{
    if (const auto at = find(name); at != m_pairs.end() && at->first == name)
        m_pairs.erase(at);
}

std::string_view LabelsBuilder::get(std::string_view name) const
{
    const auto at = std::lower_bound(m_pairs.begin(), m_pairs.end(), name, pairBefore);
    return at != m_pairs.end() && at->first == name ? at->second : std::string_view{};
}

Labels labelsFromJson(const json::Value& object)
{
    std::vector<Labels::Pair> pairs;
    if (const auto* members = object.object())
        for (const auto& [name, value] : *members)
            pairs.emplace_back(name, value.text());
    return Labels::from(std::move(pairs));
}

std::string fingerprintText(std::uint64_t fingerprint)
{
    constexpr char digits[] = "0123456789abcdef";
    std::string out(16, '0');
    for (std::size_t i = 0; i < out.size(); ++i)
        out[i] = digits[(fingerprint >> (60 - 4 * i)) & 15];
    return out;
}

bool labelSetBefore(const Labels& a, const Labels& b)
{
    if (a.size() != b.size())
        return a.size() < b.size();
    // The original goes through the sorted names of both and stops at the first difference: a set
    // that lacks a name comes before the one that has it.
    const auto [x, y] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
    if (x == a.end())
        return false;
    return x->first != y->first ? x->first > y->first : x->second < y->second;
}

bool isValidLabelName(std::string_view name) { return isValidName(name, false); }
bool isValidMetricName(std::string_view name) { return isValidName(name, true); }

} // namespace halab::model
