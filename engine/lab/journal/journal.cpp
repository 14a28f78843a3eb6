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

namespace journal_detail {

constexpr int version = 1;
constexpr double wholeMax = 9'007'199'254'740'992.0; ///< JSON numbers are exact up to 2^53.

/// The values of the "do" key, in the order of JournalInput's alternatives.
constexpr std::array<std::string_view, std::variant_size_v<Input>> words{"perform", "ask", "cancel", "fire", "resolve",
    "opened", "answer", "hint", "solve", "play", "skip", "fork", "add", "remove", "restore", "design"};

constexpr std::array actors{Actor::Student, Actor::Solve, Actor::Lab, Actor::Setup};

/// Returns a default-constructed input of the alternative with this index.
template <std::size_t index = 0> Input inputNamed(std::size_t wanted)
{
    if constexpr (index + 1 < std::variant_size_v<Input>) {
        if (wanted != index)
            return inputNamed<index + 1>(wanted);
    }
    return Input(std::in_place_index<index>);
}

/// Returns whether `value` is empty or default, and is therefore omitted from the JSON.
template <class T> bool saysNothing(const T& value)
{
    if constexpr (requires { value.empty(); })
        return value.empty();
    else if constexpr (std::is_same_v<T, http::Headers>)
        return value.all().empty();
    else if constexpr (std::is_same_v<T, SavedRun>)
        return value.steps.empty() && value.hints.empty();
    else
        return value == T{};
}

/// Visitor for fields() that writes each member as JSON.
class Writing {
public:
    explicit Writing(json::Writer& out)
        : m_out(out)
    {
    }

    template <class T> void operator()(std::string_view name, T& value)
    {
        if (saysNothing(value))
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
    void put(NodeKind value) { m_out.string(kindOf(value).word); }
    void put(std::uint64_t value)
    {
        if (static_cast<double>(value) < wholeMax)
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
        for (auto& one : list)
            put(one);
        m_out.endArray();
    }
    void put(const std::vector<std::string>& list)
    {
        m_out.beginArray();
        for (const auto& one : list)
            m_out.string(one);
        m_out.endArray();
    }
    void put(Entry& entry)
    {
        m_out.beginObject();
        fields(*this, entry.place);
        m_out.field("do", words.at(entry.input.index()));
        std::visit([this](auto& input) { fields(*this, input); }, entry.input);
        m_out.endObject();
    }
    template <class T>
        requires requires(Writing& io, T& value) { fields(io, value); }
    void put(T& value)
    {
        m_out.beginObject();
        fields(*this, value);
        m_out.endObject();
    }

    json::Writer& m_out;
};

/// Stores the first parse error with its location, and ignores later ones.
struct Complaint {
    std::string text;
    void add(const std::string& where, const std::string& what)
    {
        if (text.empty())
            text = where.empty() ? what : where + ": " + what;
    }
};

/// Visitor for fields() that reads each member from a JSON object.
class Reading {
public:
    Reading(const json::Value& object, std::string where, Complaint& complaint)
        : m_object(object)
        , m_where(std::move(where))
        , m_complaint(complaint)
    {
        if (!object.object())
            complain("this is not an object");
    }

    template <class T> void operator()(std::string_view name, T& value)
    {
        m_known.push_back(name);
        m_name = name;
        value = T{};
        if (const auto& member = m_object[name]; !member.isNull())
            get(member, value);
    }
    void allow(std::string_view name) { m_known.push_back(name); }

    /// Reports keys that were neither read nor allowed.
    void finish()
    {
        const auto* members = m_object.object();
        for (std::size_t i = 0; members && i < members->size(); ++i) {
            const auto& name = (*members)[i].first;
            if (std::ranges::find(m_known, name) == m_known.end())
                complain("unknown key “" + name + "”");
        }
    }

private:
    void complain(const std::string& what) { m_complaint.add(m_where, what); }
    void wants(const char* what) { complain("“" + std::string(m_name) + "” must be " + what); }
    std::string below(std::size_t index) const
    {
        return (m_where.empty() ? "" : m_where + ", ") + std::string(m_name) + " " + std::to_string(index + 1);
    }

    std::optional<double> whole(const json::Value& from, double min)
    {
        const auto* number = from.number();
        if (number && *number == std::floor(*number) && *number >= min && *number <= wholeMax)
            return *number;
        wants("a whole number");
        return std::nullopt;
    }

    void get(const json::Value& from, std::string& out)
    {
        if (const auto* text = from.string())
            out = *text;
        else
            wants("a text");
    }
    void get(const json::Value& from, bool& out)
    {
        if (const auto* value = from.boolean())
            out = *value;
        else
            wants("true or false");
    }
    void get(const json::Value& from, double& out)
    {
        if (const auto* value = from.number())
            out = *value;
        else
            wants("a number");
    }
    void get(const json::Value& from, int& out)
    {
        constexpr double intMax = 1'000'000;
        if (const auto value = whole(from, -intMax); value && *value <= intMax)
            out = static_cast<int>(*value);
        else
            wants("a small whole number");
    }
    void get(const json::Value& from, Duration& out)
    {
        if (const auto value = whole(from, -wholeMax))
            out = Duration{static_cast<Duration::rep>(*value)};
    }
    void get(const json::Value& from, std::uint64_t& out)
    {
        constexpr std::size_t digitsMax = 19;
        const auto* text = from.string();
        if (text && !text->empty() && text->size() <= digitsMax &&
            text->find_first_not_of("0123456789") == std::string::npos)
            out = std::stoull(*text);
        else if (const auto value = whole(from, 0))
            out = static_cast<std::uint64_t>(*value);
    }
    void get(const json::Value& from, Actor& out)
    {
        const auto found = std::ranges::find(actors, from.text(), actorName);
        if (found == actors.end())
            return wants("the name of an actor");
        out = *found;
    }
    void get(const json::Value& from, NodeKind& out)
    {
        const auto* found = kindNamed(from.text());
        if (!found)
            return wants("a kind of node");
        out = found->kind;
    }
    void get(const json::Value& from, http::Headers& out)
    {
        for (std::size_t i = 0; i < from.size(); ++i) {
            const auto& field = from.at(i);
            if (field.size() != 2 || !field.at(0).string() || !field.at(1).string())
                return wants("a list of names and values");
            out.add(field.at(0).text(), field.at(1).text());
        }
    }
    template <class T> void get(const json::Value& from, std::map<std::string, T>& out)
    {
        const auto* members = from.object();
        if (!members)
            return wants("an object");
        for (const auto& [name, value] : *members)
            get(value, out[name]);
    }
    template <class T> void get(const json::Value& from, std::vector<T>& out)
    {
        const auto* list = from.array();
        if (!list)
            return wants("a list");
        if (list->size() > entriesMax)
            return complain("there are more than " + std::to_string(entriesMax) + " " + std::string(m_name));
        out.reserve(list->size());
        for (std::size_t i = 0; i < list->size(); ++i) {
            out.emplace_back();
            if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, int>)
                get((*list)[i], out.back());
            else
                getObject((*list)[i], below(i), out.back());
        }
    }
    template <class T>
        requires requires(Reading& io, T& value) { fields(io, value); }
    void get(const json::Value& from, T& out)
    {
        getObject(from, (m_where.empty() ? "" : m_where + ", ") + std::string(m_name), out);
    }

    template <class T> void getObject(const json::Value& from, std::string where, T& out)
    {
        Reading inner(from, std::move(where), m_complaint);
        inner.members(out);
        inner.finish();
    }
    template <class T> void members(T& out) { fields(*this, out); }
    void members(Entry& entry)
    {
        fields(*this, entry.place);
        std::string word;
        (*this)("do", word);
        const auto found = std::ranges::find(words, word);
        if (found == words.end())
            return complain("unknown action “" + word + "”");
        entry.input = inputNamed(static_cast<std::size_t>(found - words.begin()));
        std::visit([this](auto& input) { fields(*this, input); }, entry.input);
    }

    const json::Value& m_object;
    std::string m_where;
    Complaint& m_complaint;
    std::vector<std::string_view> m_known;
    std::string_view m_name;
};

bool isAfter(const Place& place, const Place& before)
{
    return place.at >= before.at && place.step >= before.step && place.event >= before.event;
}

} // namespace journal_detail

std::string toJson(const Journal& journal)
{
    auto copy = journal; // fields() takes non-const references, because it also serves the reader
    json::Writer out;
    out.beginObject().field("halab_journal", journal_detail::version);
    journal_detail::Writing writing(out);
    fields(writing, copy);
    out.endObject();
    return out.take();
}

Result<Journal> journalFrom(std::string_view json)
{
    if (json.size() > bytesMax)
        return fail(ErrorKind::Limit, "the journal is too long: " + std::to_string(json.size()) + " bytes");
    const auto value = json::parse(json);
    HALAB_TRY(value);
    if ((*value)["halab_journal"].numberOr(0) != journal_detail::version)
        return fail(ErrorKind::Unsupported, "this is not the journal of a lab, or this version cannot read it");
    Journal out;
    journal_detail::Complaint complaint;
    journal_detail::Reading reading(*value, {}, complaint);
    reading.allow("halab_journal");
    fields(reading, out);
    reading.finish();
    for (std::size_t i = 1; i < out.entries.size(); ++i) {
        if (!journal_detail::isAfter(out.entries[i].place, out.entries[i - 1].place))
            complaint.add("entries " + std::to_string(i + 1), "this entry is earlier than the one before it");
    }
    if (!complaint.text.empty())
        return fail(ErrorKind::InvalidInput, complaint.text);
    return out;
}

} // namespace halab::lab::journal
