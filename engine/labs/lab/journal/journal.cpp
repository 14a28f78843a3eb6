#include "lab/journal/journal.h"

#include "base/json.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kinds.h"
#include "lab/journal/fields.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <type_traits>
#include <utility>

namespace halab::lab::journal {

namespace {

constexpr int journalFormatVersion = 1;
constexpr double jsonExactIntegerMax = 9'007'199'254'740'992.0; ///< JSON numbers are exact up to 2^53.

/// The values of the "do" key, in the order of JournalInput's alternatives.
constexpr std::array<std::string_view, std::variant_size_v<JournalInput>> inputTypeNames{"perform", "ask", "cancel",
    "fire", "resolve", "opened", "answer", "hint", "solve", "play", "skip", "fork", "add", "remove", "restore",
    "design"};

constexpr std::array allActors{Actor::Student, Actor::Solve, Actor::Lab, Actor::Setup};

/// Returns a JournalInput variant that holds a default-constructed value of its alternative number `typeIndex`.
template <std::size_t index = 0> JournalInput makeInputByIndex(std::size_t typeIndex)
{
    if constexpr (index + 1 < std::variant_size_v<JournalInput>) {
        if (typeIndex != index)
            return makeInputByIndex<index + 1>(typeIndex);
    }
    return JournalInput(std::in_place_index<index>);
}

/// Returns whether `value` is empty or default, and is therefore omitted from the JSON.
template <class T> bool isDefaultValue(const T& value)
{
    if constexpr (requires { value.empty(); })
        return value.empty();
    else if constexpr (std::is_same_v<T, http::Headers>)
        return value.all().empty();
    else if constexpr (std::is_same_v<T, SavedRun>)
        return value.steps.empty() && value.shownHints.empty() && value.openEdits.empty() &&
            value.earlierAttempts == EarlierAttempts();
    else
        return value == T{};
}

/// Visitor for fields() that writes each member as JSON.
class JournalFieldWriter {
public:
    explicit JournalFieldWriter(json::Writer& out)
        : m_out(out)
    {
    }

    template <class T> void operator()(std::string_view name, T& value)
    {
        if (isDefaultValue(value))
            return;
        m_out.key(name);
        put(value);
    }

private:
    void put(const std::string& text) { m_out.string(text); }
    void put(bool value) { m_out.boolean(value); }
    void put(double value) { m_out.number(value); }
    void put(int value) { m_out.integer(value); }
    void put(Duration value) { m_out.integer(value.count()); }
    void put(Actor value) { m_out.string(actorName(value)); }
    void put(NodeKind value) { m_out.string(kindOf(value).keyword); }
    void put(std::uint64_t value)
    {
        if (static_cast<double>(value) < jsonExactIntegerMax)
            m_out.unsignedInteger(value);
        else
            m_out.string(std::to_string(value));
    }
    void put(const http::Headers& headers)
    {
        m_out.beginArray();
        for (const auto& [name, value] : headers.all())
            m_out.beginArray().string(name).string(value).endArray();
        m_out.endArray();
    }
    template <class T> void put(const std::map<std::string, T>& members)
    {
        m_out.beginObject();
        for (const auto& [name, value] : members) {
            m_out.key(name);
            put(value);
        }
        m_out.endObject();
    }
    template <class T> void put(std::vector<T>& list)
    {
        m_out.beginArray();
        for (auto& item : list)
            put(item);
        m_out.endArray();
    }
    void put(const std::vector<std::string>& list) { m_out.stringArray(list); }
    void put(JournalEntry& entry)
    {
        m_out.beginObject();
        fields(*this, entry.position);
        m_out.field("do", inputTypeNames.at(entry.input.index()));
        std::visit([this](auto& input) { fields(*this, input); }, entry.input);
        m_out.endObject();
    }
    template <class T>
        requires requires(JournalFieldWriter& io, T& value) { fields(io, value); }
    void put(T& value)
    {
        m_out.beginObject();
        fields(*this, value);
        m_out.endObject();
    }

    json::Writer& m_out;
};

/// Stores the first parse error with its location, and ignores later ones.
struct FirstParseError {
    std::string text;
    void add(const std::string& location, const std::string& message)
    {
        if (text.empty())
            text = location.empty() ? message : location + ": " + message;
    }
};

/// Deserializes a journal struct from a JSON object. fields() calls this visitor once for each member of the struct.
class JournalFieldReader {
public:
    JournalFieldReader(const json::Value& object, std::string location, FirstParseError& error)
        : m_object(object)
        , m_location(std::move(location))
        , m_error(error)
    {
        if (!object.object())
            reportError("this is not an object");
    }

    template <class T> void operator()(std::string_view name, T& value)
    {
        m_knownKeys.push_back(name);
        m_currentKey = name;
        value = T{};
        if (const auto& member = m_object[name]; !member.isNull())
            get(member, value);
    }
    void allowKey(std::string_view name) { m_knownKeys.push_back(name); }

    /// Reports keys that were neither read nor allowed.
    void rejectUnknownKeys()
    {
        const auto* members = m_object.object();
        for (std::size_t i = 0; members && i < members->size(); ++i) {
            const auto& name = (*members)[i].first;
            if (!std::ranges::contains(m_knownKeys, name))
                reportError("unknown key “" + name + "”");
        }
    }

private:
    void reportError(const std::string& message) { m_error.add(m_location, message); }
    void reportExpected(const char* expected)
    {
        reportError("“" + std::string(m_currentKey) + "” must be " + expected);
    }
    std::string itemLocation(std::size_t index) const
    {
        return (m_location.empty() ? "" : m_location + ", ") + std::string(m_currentKey) + " " +
            std::to_string(index + 1);
    }

    std::optional<double> readInteger(const json::Value& from, double min, double max = jsonExactIntegerMax)
    {
        const auto* number = from.number();
        if (number && *number == std::floor(*number) && *number >= min && *number <= max)
            return *number;
        reportExpected("a whole number");
        return std::nullopt;
    }

    void get(const json::Value& from, std::string& out)
    {
        if (const auto* text = from.string())
            out = *text;
        else
            reportExpected("a text");
    }
    void get(const json::Value& from, bool& out)
    {
        if (const auto* value = from.boolean())
            out = *value;
        else
            reportExpected("true or false");
    }
    void get(const json::Value& from, double& out)
    {
        if (const auto* value = from.number())
            out = *value;
        else
            reportExpected("a number");
    }
    void get(const json::Value& from, int& out)
    {
        constexpr double intMax = 1'000'000;
        if (const auto value = readInteger(from, -intMax); value && *value <= intMax)
            out = static_cast<int>(*value);
        else
            reportExpected("a small whole number");
    }
    void get(const json::Value& from, Duration& out)
    {
        // A clock can be decades off. Whole seconds are still exact at that size.
        constexpr double skewMax = 2e18;
        const double max = m_currentKey == "skew" ? skewMax : jsonExactIntegerMax;
        if (const auto value = readInteger(from, -max, max))
            out = Duration{static_cast<Duration::rep>(*value)};
    }
    void get(const json::Value& from, std::uint64_t& out)
    {
        constexpr std::size_t digitsMax = 19;
        const auto* text = from.string();
        if (text && !text->empty() && text->size() <= digitsMax &&
            text->find_first_not_of("0123456789") == std::string::npos)
            out = std::stoull(*text);
        else if (const auto value = readInteger(from, 0))
            out = static_cast<std::uint64_t>(*value);
    }
    void get(const json::Value& from, Actor& out)
    {
        const auto found = std::ranges::find(allActors, from.text(), actorName);
        if (found == allActors.end())
            return reportExpected("the name of an actor");
        out = *found;
    }
    void get(const json::Value& from, NodeKind& out)
    {
        const auto* found = kindNamed(from.text());
        if (!found)
            return reportExpected("a kind of node");
        out = found->kind;
    }
    void get(const json::Value& from, http::Headers& out)
    {
        for (std::size_t i = 0; i < from.size(); ++i) {
            const auto& field = from.at(i);
            if (field.size() != 2 || !field.at(0).string() || !field.at(1).string())
                return reportExpected("a list of names and values");
            out.add(field.at(0).text(), field.at(1).text());
        }
    }
    template <class T> void get(const json::Value& from, std::map<std::string, T>& out)
    {
        const auto* members = from.object();
        if (!members)
            return reportExpected("an object");
        for (const auto& [name, value] : *members)
            get(value, out[name]);
    }
    template <class T> void get(const json::Value& from, std::vector<T>& out)
    {
        const auto* list = from.array();
        if (!list)
            return reportExpected("a list");
        if (list->size() > journalEntriesMax)
            return reportError(
                "there are more than " + std::to_string(journalEntriesMax) + " " + std::string(m_currentKey));
        out.reserve(list->size());
        for (std::size_t i = 0; i < list->size(); ++i) {
            out.emplace_back();
            if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, int>)
                get((*list)[i], out.back());
            else
                getObject((*list)[i], itemLocation(i), out.back());
        }
    }
    template <class T>
        requires requires(JournalFieldReader& io, T& value) { fields(io, value); }
    void get(const json::Value& from, T& out)
    {
        getObject(from, (m_location.empty() ? "" : m_location + ", ") + std::string(m_currentKey), out);
    }

    template <class T> void getObject(const json::Value& from, std::string location, T& out)
    {
        JournalFieldReader inner(from, std::move(location), m_error);
        inner.members(out);
        inner.rejectUnknownKeys();
    }
    template <class T> void members(T& out) { fields(*this, out); }
    void members(JournalEntry& entry)
    {
        fields(*this, entry.position);
        std::string typeName;
        (*this)("do", typeName);
        const auto found = std::ranges::find(inputTypeNames, typeName);
        if (found == inputTypeNames.end())
            return reportError("unknown action “" + typeName + "”");
        entry.input = makeInputByIndex(static_cast<std::size_t>(found - inputTypeNames.begin()));
        std::visit([this](auto& input) { fields(*this, input); }, entry.input);
    }

    const json::Value& m_object;
    std::string m_location;
    FirstParseError& m_error;
    std::vector<std::string_view> m_knownKeys;
    std::string_view m_currentKey;
};

bool isAtOrAfter(const JournalPosition& position, const JournalPosition& previous)
{
    return position.at >= previous.at && position.step >= previous.step && position.event >= previous.event;
}

} // namespace

std::string toJson(const Journal& journal)
{
    auto copy = journal; // fields() takes non-const references, because it also serves the reader
    json::Writer out;
    out.beginObject().field("halab_journal", journalFormatVersion);
    JournalFieldWriter writer(out);
    fields(writer, copy);
    out.endObject();
    return out.take();
}

Result<Journal> parseJournal(std::string_view json)
{
    if (json.size() > journalBytesMax)
        return fail(ErrorKind::Limit,
            "the journal is too long: " + std::to_string(json.size()) +
                " bytes (limit: " + std::to_string(journalBytesMax) + ")");
    const auto value = json::parse(json);
    HALAB_TRY(value);
    if ((*value)["halab_journal"].numberOr(0) != journalFormatVersion)
        return fail(ErrorKind::Unsupported, "this is not the journal of a lab, or this version cannot read it");
    Journal out;
    FirstParseError error;
    JournalFieldReader reader(*value, {}, error);
    reader.allowKey("halab_journal");
    fields(reader, out);
    reader.rejectUnknownKeys();
    for (std::size_t i = 1; i < out.entries.size(); ++i) {
        if (!isAtOrAfter(out.entries[i].position, out.entries[i - 1].position))
            error.add("entries " + std::to_string(i + 1), "this entry is earlier than the one before it");
    }
    if (!error.text.empty())
        return fail(ErrorKind::InvalidInput, error.text);
    return out;
}

std::string toPrivateJson(const SavedRun& run) { return toJson(Journal{.resume = run}); }

SavedRun withPrivateEdits(SavedRun run, std::string_view privateJson)
{
    auto stored = parseJournal(privateJson).value_or(Journal()).resume;
    stored.shownHints = run.shownHints; // a free hint does not make it another run
    return toJson(stored) == toJson(run) ? withAssumedLoads(std::move(stored)) : std::move(run);
}

} // namespace halab::lab::journal
