#include "explain/packed_fact.h"

#include <cstring>
#include <string>
#include <type_traits>

namespace halab::explain {

namespace packed_fact_detail {

/// Serializes values to `written` or, if `isReading`, deserializes them from `unread`. One field list serves both
/// directions.
template <bool isReading> class Packing {
public:
    std::string written;
    const char* unread = nullptr;

    void pass(Fact& fact)
    {
        // The structured binding stops compiling if a member is added to HistoryEvent.
        auto& [at, member, what, target, perhaps, alerts, isOver, peer, text, number, position, took, arrived, began,
            entry, source] = fact;
        each(
            member, target, perhaps, alerts, isOver, peer, text, number, position, took, arrived, began, entry, source);
    }

private:
    template <class... Values> void each(Values&... values) { (pass(values), ...); }

    void pass(Target& one) { each(one.group, one.receiver, one.integration); }
    void pass(AlertMark& one) { each(one.name, one.id, one.isFiring); }
    void pass(Entry& one) { each(one.target, one.at, one.expires, one.firing, one.resolved, one.writer); }
    void pass(Source& one) { each(one.file, one.line, one.offset, one.text, one.words, one.event); }

    void pass(std::string& text)
    {
        text.resize(count(text.size()));
        bytes(text.data(), text.size());
    }
    template <class T> void pass(std::vector<T>& list)
    {
        list.resize(count(list.size()));
        for (T& item : list)
            pass(item);
    }
    template <class T> void pass(std::optional<T>& value)
    {
        if (count(value ? 1 : 0) > 0)
            pass(value ? *value : value.emplace());
    }
    template <class T> void pass(T& value)
    {
        static_assert(std::is_trivially_copyable_v<T>);
        if constexpr (std::is_integral_v<T>)
            value = static_cast<T>(count(static_cast<std::uint64_t>(value)));
        else
            bytes(&value, sizeof value);
    }

    /// Reads or writes a varint with seven bits per byte. Returns the value read, or `number` when writing.
    std::uint64_t count(std::uint64_t number)
    {
        std::uint64_t out = 0;
        for (unsigned shift = 0;; shift += 7) {
            auto byte = static_cast<std::uint8_t>((number >> shift & 0x7f) | (number >> shift > 0x7f ? 0x80 : 0));
            bytes(&byte, 1);
            out |= std::uint64_t{byte & 0x7fU} << shift;
            if (byte < 0x80)
                return out;
        }
    }
    void bytes(void* place, std::size_t size)
    {
        if constexpr (isReading) {
            std::memcpy(place, unread, size);
            unread += size;
        } else {
            written.append(static_cast<const char*>(place), size);
        }
    }
};

} // namespace packed_fact_detail

PackedFact::PackedFact(Fact fact)
    : at(fact.at)
    , what(fact.what)
{
    packed_fact_detail::Packing<false> packing;
    packing.pass(fact);
    m_bytes.assign(packing.written.begin(), packing.written.end());
}

Fact PackedFact::unpacked() const
{
    Fact out{.at = at, .what = what};
    packed_fact_detail::Packing<true> packing;
    packing.unread = m_bytes.data();
    packing.pass(out);
    return out;
}

/// The estimate covers the event, its notification and its timeline entries.
std::size_t PackedFact::weight() const { return 1600 + 10 * m_bytes.size(); }

} // namespace halab::explain
