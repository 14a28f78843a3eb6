#include "host/trace.h"

#include "base/gotext.h"
#include "base/hash.h"
#include "host/trace_digest.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab {

const FieldValue* Event::field(std::string_view key) const
{
    const auto found = std::find_if(fields.begin(), fields.end(), [&](const auto& f) { return f.first == key; });
    return found == fields.end() ? nullptr : &found->second;
}

std::string Event::fieldText(std::string_view key) const
{
    const auto* value = field(key);
    if (!value)
        return {};
    if (const auto* text = std::get_if<std::string>(value))
        return *text;
    if (const auto* integer = std::get_if<std::int64_t>(value))
        return std::to_string(*integer);
    if (const auto* number = std::get_if<double>(value))
        return goFormatF(*number);
    return std::get<bool>(*value) ? "true" : "false";
}

std::int64_t Event::fieldInteger(std::string_view key, std::int64_t otherwise) const
{
    const auto* value = field(key);
    const auto* integer = value ? std::get_if<std::int64_t>(value) : nullptr;
    return integer ? *integer : otherwise;
}

double Event::fieldNumber(std::string_view key, double otherwise) const
{
    const auto* value = field(key);
    if (!value)
        return otherwise;
    if (const auto* integer = std::get_if<std::int64_t>(value))
        return static_cast<double>(*integer);
    const auto* number = std::get_if<double>(value);
    return number ? *number : otherwise;
}

bool Event::fieldBool(std::string_view key) const
{
    const auto* value = field(key);
    const auto* flag = value ? std::get_if<bool>(value) : nullptr;
    return flag && *flag;
}

std::size_t Event::bytes() const
{
    std::size_t sum = sizeof(Event) + node.size() + kind.size() + reason.size() + text.size() + fields.size() * sizeof(Fields::value_type);
    for (const auto& [key, value] : fields) {
        const auto* words = std::get_if<std::string>(&value);
        sum += key.size() + (words ? words->size() : 0);
    }
    return sum;
}

Trace::Trace(std::function<Time()> clock) : m_clock(std::move(clock)), m_digest(fnv1aOffset) {}

EventId Trace::append(Event event)
{
    if (!isHeard(event.kind))
        return appendUnheard();
    event.id = m_nextId++;
    event.at = m_clock();
    if (event.cause == 0)
        event.cause = m_cause;
    if (m_hasDigest)
        m_digest = digestEvent(event, m_digest);
    // By index: a subscriber may subscribe another one or leave.
    for (std::size_t i = 0; i < m_subscribers.size(); ++i) {
        if (!m_subscribers[i].kind.empty() && m_subscribers[i].kind != event.kind)
            continue;
        const auto subscriber = m_subscribers[i].subscriber;
        subscriber(event);
    }
    return event.id;
}

bool Trace::isHeard(std::string_view kind) const
{
    return m_hasDigest || std::any_of(m_subscribers.begin(), m_subscribers.end(), [&](const Subscription& one) {
        return one.kind.empty() || one.kind == kind;
    });
}

int Trace::subscribe(Subscriber subscriber, std::string_view kind)
{
    m_subscribers.push_back({m_nextHandle, std::string(kind), std::move(subscriber)});
    return m_nextHandle++;
}

void Trace::unsubscribe(int handle)
{
    std::erase_if(m_subscribers, [&](const auto& entry) { return entry.handle == handle; });
}

EventId Tracer::record(std::string_view kind, Fields fields, std::string_view reason, std::string text)
{
    if (!m_trace.isHeard(kind))
        return m_trace.appendUnheard();
    Event event;
    event.node = m_node;
    event.kind = kind;
    event.fields = std::move(fields);
    event.reason = reason;
    event.text = std::move(text);
    return m_trace.append(std::move(event));
}

EventId Tracer::log(std::string_view level, std::string_view component, std::string_view message, Fields fields)
{
    if (!m_trace.isHeard(kind::log))
        return m_trace.appendUnheard();
    Fields all{{"level", std::string(level)}, {"component", std::string(component)}, {"msg", std::string(message)}};
    std::move(fields.begin(), fields.end(), std::back_inserter(all));
    return record(kind::log, std::move(all));
}

} // namespace halab
