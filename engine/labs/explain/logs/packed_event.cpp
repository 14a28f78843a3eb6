#include "explain/logs/packed_event.h"

#include <cstring>
#include <string>
#include <type_traits>

namespace halab::explain {

namespace {

/// Serializes a HistoryEvent into the string `written`. If `isReading` is true, deserializes the event from the bytes
/// at `unread` instead. Both directions use the same list of fields.
template <bool isReading> class EventSerializer {
public:
    std::string written;
    const char* unread = nullptr;

    void transfer(HistoryEvent& event)
    {
        // The structured binding stops compiling if a member is added to HistoryEvent.
        auto& [at, member, kind, target, candidateGroups, alerts, isAllResolved, peer, text, number, position, duration,
            arrivedAt, startedAt, entry, source, areAlertsInferred, isEntryAhead] = event;
        transferAll(member, target, candidateGroups, alerts, isAllResolved, peer, text, number, position, duration,
            arrivedAt, startedAt, entry, source, areAlertsInferred, isEntryAhead);
    }

private:
    template <class... Values> void transferAll(Values&... values) { (transfer(values), ...); }

    void transfer(NotificationTarget& value) { transferAll(value.group, value.receiver, value.integration); }
    void transfer(AlertRef& value) { transferAll(value.name, value.fingerprint, value.isFiring); }
    void transfer(NflogEntry& value)
    {
        transferAll(value.target, value.at, value.expires, value.firing, value.resolved, value.writer);
    }
    void transfer(HistoryEventSource& value)
    {
        transferAll(value.file, value.line, value.offset, value.text, value.message, value.traceEventId);
    }

    void transfer(std::string& text)
    {
        text.resize(transferVarint(text.size()));
        transferBytes(text.data(), text.size());
    }
    template <class T> void transfer(std::vector<T>& list)
    {
        list.resize(transferVarint(list.size()));
        for (T& item : list)
            transfer(item);
    }
    template <class T> void transfer(std::optional<T>& value)
    {
        if (transferVarint(value ? 1 : 0) > 0)
            transfer(value ? *value : value.emplace());
    }
    template <class T> void transfer(T& value)
    {
        static_assert(std::is_trivially_copyable_v<T>);
        if constexpr (std::is_integral_v<T>)
            value = static_cast<T>(transferVarint(static_cast<std::uint64_t>(value)));
        else
            transferBytes(&value, sizeof value);
    }

    /// Reads or writes a varint with seven bits per byte. Returns the value read, or `number` when writing.
    std::uint64_t transferVarint(std::uint64_t number)
    {
        std::uint64_t out = 0;
        for (unsigned shift = 0;; shift += 7) {
            auto byte = static_cast<std::uint8_t>((number >> shift & 0x7f) | (number >> shift > 0x7f ? 0x80 : 0));
            transferBytes(&byte, 1);
            out |= std::uint64_t{byte & 0x7fU} << shift;
            if (byte < 0x80)
                return out;
        }
    }
    void transferBytes(void* data, std::size_t size)
    {
        if constexpr (isReading) {
            std::memcpy(data, unread, size);
            unread += size;
        } else {
            written.append(static_cast<const char*>(data), size);
        }
    }
};

} // namespace

PackedEvent::PackedEvent(HistoryEvent event)
    : at(event.at)
    , kind(event.kind)
{
    EventSerializer<false> serializer;
    serializer.transfer(event);
    m_bytes.assign(serializer.written.begin(), serializer.written.end());
}

HistoryEvent PackedEvent::unpacked() const
{
    HistoryEvent out{.at = at, .kind = kind};
    EventSerializer<true> serializer;
    serializer.unread = m_bytes.data();
    serializer.transfer(out);
    return out;
}

/// Estimates the bytes needed for the unpacked event, its notification and its timeline entries.
std::size_t PackedEvent::estimatedMemory() const { return 1600 + 10 * m_bytes.size(); }

} // namespace halab::explain
