#include "lab/recording/lines.h"

#include "lab/recording/fields.h"
#include "lab/recording/view_lines.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace halab::lab::recording_lines {

namespace lines_detail {

template <class Value> using Word = std::pair<Value, std::string_view>;

constexpr std::array<Word<Fact::Of>, 6> factWords{{{Fact::Of::State, "state"}, {Fact::Of::Role, "role"},
    {Fact::Of::Guest, "guest"}, {Fact::Of::Delay, "delay"}, {Fact::Of::Late, "late"}, {Fact::Of::Speed, "speed"}}};

using K = Order::Kind;
constexpr std::array<Word<K>, 8> orderWords{
    {{K::Hint, "hint"}, {K::Skip, "skip"}, {K::Solve, "solve"}, {K::Replay, "replay"}, {K::SolvingEnds, "solving ends"},
        {K::GiveBack, "give back"}, {K::HintCost, "hint cost"}, {K::Play, "play"}}};

template <class Value, std::size_t Size>
std::string_view wordOf(Value value, const std::array<Word<Value>, Size>& words)
{
    return std::ranges::find(words, value, &Word<Value>::first)->second;
}

template <class Value, std::size_t Size>
std::optional<Value> valueOf(std::string_view word, const std::array<Word<Value>, Size>& words)
{
    const auto found = std::ranges::find(words, word, &Word<Value>::second);
    return found == words.end() ? std::nullopt : std::optional(found->first);
}

/// Parses a decimal integer, or returns std::nullopt. 64-bit values are stored as strings because JSON numbers would
/// lose precision.
template <class Number> std::optional<Number> wholeOf(const std::string& text)
{
    Number out = 0;
    const auto* end = text.data() + text.size();
    const auto [at, error] = std::from_chars(text.data(), end, out);
    return error == std::errc{} && at == end && !text.empty() ? std::optional(out) : std::nullopt;
}

std::string taken(json::Writer& out) { return out.endObject().take() + "\n"; }

/// Writes a string, integer or bool as itself, and a double as a one-element array so that it keeps its type.
void writeValue(json::Writer& out, const FieldValue& value)
{
    if (const auto* text = std::get_if<std::string>(&value))
        out.raw(json::quotePlain(*text));
    else if (const auto* whole = std::get_if<std::int64_t>(&value))
        out.integer(*whole);
    else if (const auto* number = std::get_if<double>(&value))
        out.beginArray().number(std::isfinite(*number) ? *number : 0).endArray();
    else
        out.boolean(std::get<bool>(value));
}

std::optional<FieldValue> readValue(const json::Value& value)
{
    if (value.string())
        return *value.string();
    if (value.boolean())
        return *value.boolean();
    if (value.number() && std::abs(*value.number()) <= wholeMax)
        return static_cast<std::int64_t>(*value.number());
    if (value.array() && value.size() == 1 && value.at(0).number())
        return *value.at(0).number();
    return std::nullopt;
}

std::map<std::string, std::string> readTexts(const json::Value& value, FieldReader& line)
{
    std::map<std::string, std::string> out;
    if (!value.isNull() && !value.object())
        line.spoil();
    for (std::size_t i = 0; value.object() && i < value.size(); ++i) {
        const auto& [name, text] = (*value.object())[i];
        if (!text.string())
            line.spoil();
        out[name] = text.text();
    }
    return out;
}

void writeTexts(json::Writer& out, std::string_view key, const std::map<std::string, std::string>& texts)
{
    out.key(key).beginObject();
    for (const auto& [name, text] : texts)
        out.key(name).raw(json::quotePlain(text));
    out.endObject();
}

std::optional<RecordedEntry> readEvent(FieldReader& line, Time start)
{
    HeardEvent out;
    auto& event = out.event;
    event.id = line.count("event");
    event.cause = line.count("cause");
    event.at = line.time("at", start);
    event.node = line.text("node");
    event.kind = line.text("kind");
    event.reason = line.text("reason");
    event.text = line.text("text");
    out.isSecret = line.flag("secret");
    const auto& fields = line.value("fields");
    if (event.id == 0 || isZero(event.at) || event.kind.empty() || fields.size() % 2 != 0)
        return std::nullopt;
    event.fields.reserve(fields.size() / 2);
    for (std::size_t i = 0; i < fields.size(); i += 2) {
        auto value = readValue(fields.at(i + 1));
        if (!fields.at(i).string() || !value)
            return std::nullopt;
        event.fields.emplace_back(fields.at(i).text(), std::move(*value));
    }
    return line.isSound() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

std::optional<RecordedEntry> readFact(FieldReader& line)
{
    const auto of = valueOf(line.text("fact"), factWords);
    Fact out{.of = of.value_or(Fact::Of::State), .about = line.text("about"), .is = {}};
    if (line.has("is"))
        out.is = line.text("is");
    return of && line.isSound() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

std::optional<RecordedEntry> readFactOfApi(FieldReader& line, Time start, const BodyOf& bodyOf)
{
    FactOfApi out{.node = line.text("api"),
        .path = line.text("path"),
        .askedAt = line.time("at", start),
        .status = line.small("status"),
        .isJson = line.flag("json"),
        .body = {}};
    if (line.has("body")) {
        out.body = bodyOf(line.count("body"));
        if (!out.body)
            return std::nullopt;
    }
    return line.isSound() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

std::optional<RecordedEntry> readFactOfNode(FieldReader& line)
{
    FactOfNode out{.node = line.text("given"), .files = readTexts(line.value("files"), line), .flags = {}};
    const auto& flags = line.value("flags");
    for (std::size_t i = 0; i < flags.size(); ++i)
        out.flags.push_back(flags.at(i).text());
    return line.isSound() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

std::optional<RecordedEntry> readOrder(FieldReader& line)
{
    const auto kind = valueOf(line.text("order"), orderWords);
    Order out{.kind = kind.value_or(K::Hint), .number = line.count("number")};
    if (const auto& saved = line.value("saved"); saved.object()) {
        FieldReader step(saved);
        out.saved.id = step.text("id");
        out.saved.solved = step.flag("solved");
        out.saved.skipped = step.flag("skipped");
        out.saved.answers = readTexts(step.value("answers"), step);
        if (const auto* points = step.value("points").object()) {
            for (const auto& [check, count] : *points)
                out.saved.points[check] = static_cast<int>(std::clamp(count.numberOr(0), 0.0, 100.0));
        }
        if (!step.isSound())
            return std::nullopt;
    }
    return kind && line.isSound() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

} // namespace lines_detail

namespace detail = lines_detail;

std::string head(const RecordedLab& lab)
{
    json::Writer out;
    out.beginObject().field("halab_recording", Recording::version);
    FieldWriter fields(out, lab.startedAt);
    fields.text("lab", lab.id);
    fields.text("title", lab.title);
    fields.text("runtime", lab.runtime);
    fields.text("timing", lab.timing);
    fields.text("seed", std::to_string(lab.seed));
    fields.text("started", std::to_string(unixNanoseconds(lab.startedAt)));
    fields.flag("cluster", lab.isCluster);
    fields.flag("headless", lab.headless);
    fields.flag("solve_counts", lab.solveCounts);
    return detail::taken(out);
}

std::string file(const std::string& path, const std::string& text)
{
    json::Writer out;
    out.beginObject().key("file").raw(json::quotePlain(path)).key("text").raw(json::quotePlain(text));
    return detail::taken(out);
}

std::string body(std::size_t number, const std::string& text)
{
    json::Writer out;
    out.beginObject().field("body", static_cast<std::int64_t>(number)).key("text").raw(json::quotePlain(text));
    return detail::taken(out);
}

std::string body(std::size_t number, std::size_t like, const TextChange& change)
{
    json::Writer out;
    out.beginObject().field("body", static_cast<std::int64_t>(number)).field("like", static_cast<std::int64_t>(like));
    out.key("lines").beginArray();
    for (const auto& part : change) {
        if (const auto* fresh = std::get_if<1>(&part))
            out.raw(json::quotePlain(*fresh));
        else
            out.beginArray()
                .integer(static_cast<std::int64_t>(std::get<0>(part).first))
                .integer(static_cast<std::int64_t>(std::get<0>(part).second))
                .endArray();
    }
    out.endArray();
    return detail::taken(out);
}

std::string event(const Event& event, Time start, bool isSecret)
{
    json::Writer out;
    out.beginObject().field("event", static_cast<std::int64_t>(event.id));
    FieldWriter fields(out, start);
    fields.time("at", event.at);
    fields.text("node", event.node);
    fields.text("kind", event.kind);
    fields.whole("cause", static_cast<std::int64_t>(event.cause));
    fields.text("reason", event.reason);
    fields.text("text", event.text);
    fields.flag("secret", isSecret);
    if (!event.fields.empty()) {
        out.key("fields").beginArray();
        for (const auto& [name, value] : event.fields) {
            out.string(name);
            detail::writeValue(out, value);
        }
        out.endArray();
    }
    return detail::taken(out);
}

std::string fact(const Fact& fact)
{
    json::Writer out;
    out.beginObject().field("fact", detail::wordOf(fact.of, detail::factWords));
    if (!fact.about.empty())
        out.key("about").raw(json::quotePlain(fact.about));
    if (fact.is)
        out.key("is").raw(json::quotePlain(*fact.is));
    return detail::taken(out);
}

std::string factOfApi(const FactOfApi& fact, Time start, std::size_t body)
{
    json::Writer out;
    out.beginObject().field("api", fact.node).key("path").raw(json::quotePlain(fact.path));
    FieldWriter fields(out, start);
    fields.time("at", fact.askedAt);
    fields.whole("status", fact.status);
    fields.flag("json", fact.isJson);
    if (fact.body)
        out.field("body", static_cast<std::int64_t>(body));
    return detail::taken(out);
}

std::string factOfNode(const FactOfNode& fact)
{
    json::Writer out;
    out.beginObject().field("given", fact.node);
    detail::writeTexts(out, "files", fact.files);
    out.key("flags").beginArray();
    for (const auto& flag : fact.flags)
        out.raw(json::quotePlain(flag));
    out.endArray();
    return detail::taken(out);
}

std::string look(const Look& look, Time start)
{
    json::Writer out;
    out.beginObject().field("look", static_cast<std::int64_t>((look.at - start).count()));
    FieldWriter(out, start).whole("events", static_cast<std::int64_t>(look.events));
    return detail::taken(out);
}

std::string order(const Order& order)
{
    json::Writer out;
    out.beginObject().field("order", detail::wordOf(order.kind, detail::orderWords));
    FieldWriter fields(out, zeroTime);
    fields.whole("number", static_cast<std::int64_t>(order.number));
    if (order.kind == Order::Kind::GiveBack) {
        out.key("saved").beginObject().field("id", order.saved.id);
        fields.flag("solved", order.saved.solved);
        fields.flag("skipped", order.saved.skipped);
        detail::writeTexts(out, "answers", order.saved.answers);
        out.key("points").beginObject();
        for (const auto& [check, count] : order.saved.points)
            out.field(check, count);
        out.endObject().endObject();
    }
    return detail::taken(out);
}

std::string end(const RecordedResult& result, Time start)
{
    json::Writer out;
    out.beginObject().field("end", static_cast<std::int64_t>((result.at - start).count()));
    out.field("score", result.score).field("of", result.scoreMax).field("finished", result.isFinished);
    out.field("verdict", verdictName(result.verdict));
    FieldWriter fields(out, start);
    fields.flag("cut", result.isCut);
    fields.text("journal", result.journal);
    return detail::taken(out);
}

Result<RecordedLab> readHead(const json::Value& line)
{
    FieldReader fields(line);
    const auto version = fields.whole("halab_recording");
    if (!fields.isSound() || version < 1)
        return fail(ErrorKind::InvalidInput, "this is not a recording of HA Lab");
    if (version > Recording::version)
        return fail(ErrorKind::Unsupported,
            "this recording was made by a newer version of HA Lab: it has format " + std::to_string(version) +
                ", and this version reads format " + std::to_string(Recording::version));
    RecordedLab out{.id = fields.text("lab"),
        .title = fields.text("title"),
        .runtime = fields.text("runtime"),
        .timing = fields.text("timing"),
        .isCluster = fields.flag("cluster"),
        .headless = fields.flag("headless"),
        .solveCounts = fields.flag("solve_counts"),
        .files = {}};
    const auto seed = detail::wholeOf<std::uint64_t>(fields.text("seed"));
    const auto started = detail::wholeOf<std::int64_t>(fields.text("started"));
    const auto isPlain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; };
    const bool isName = !out.id.empty() && std::ranges::all_of(out.id, isPlain); // the id is also used as a folder name
    // Leaves headroom so that later times cannot overflow Time.
    constexpr std::int64_t startedMax = std::numeric_limits<std::int64_t>::max() / 4 * 3;
    if (!fields.isSound() || !seed || !started || *started < 0 || *started > startedMax || !isName ||
        (out.runtime != "loopback" && out.runtime != "simulated" && out.runtime != "binaries"))
        return fail(ErrorKind::InvalidInput, "this recording is damaged: line 1");
    out.seed = *seed;
    out.startedAt = Time{Duration{*started}};
    return out;
}

SharedText readBody(const json::Value& value, const BodyOf& bodyOf)
{
    if (const auto* text = value["text"].string())
        return std::make_shared<const std::string>(*text);
    FieldReader line(value);
    const auto before = bodyOf(line.count("like"));
    const auto& lines = value["lines"];
    TextChange change;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto& part = lines.at(i);
        const double first = part.at(0).numberOr(-1), count = part.at(1).numberOr(-1);
        if (part.string())
            change.emplace_back(*part.string());
        else if (first >= 0 && first <= wholeMax && count >= 0 && count <= wholeMax)
            change.emplace_back(std::pair{static_cast<std::size_t>(first), static_cast<std::size_t>(count)});
        else
            return {};
    }
    auto out = std::make_shared<std::string>();
    return before && line.isSound() && applyChange(*before, change, *out) ? out : SharedText();
}

std::optional<RecordedEntry> readEntry(const json::Value& value, Time start, const BodyOf& bodyOf)
{
    FieldReader line(value);
    if (line.has("event"))
        return detail::readEvent(line, start);
    if (line.has("look")) {
        const Look out{.at = line.time("look", start), .events = line.count("events")};
        return line.isSound() ? std::optional<RecordedEntry>(out) : std::nullopt;
    }
    if (line.has("view"))
        return readView(line, start, bodyOf);
    if (line.has("fact"))
        return detail::readFact(line);
    if (line.has("api"))
        return detail::readFactOfApi(line, start, bodyOf);
    if (line.has("given"))
        return detail::readFactOfNode(line);
    return line.has("order") ? detail::readOrder(line) : std::nullopt;
}

std::optional<RecordedResult> readEnd(const json::Value& value, Time start)
{
    FieldReader line(value);
    RecordedResult out{.at = line.time("end", start),
        .score = line.small("score"),
        .scoreMax = line.small("of"),
        .isFinished = line.flag("finished"),
        .isCut = line.flag("cut"),
        .journal = line.text("journal")};
    const auto verdict = line.text("verdict");
    for (const auto one : {Verdict::Unknown, Verdict::Pass, Verdict::Fail}) {
        if (verdictName(one) == verdict)
            out.verdict = one;
    }
    return line.isSound() && line.has("end") ? std::optional(out) : std::nullopt;
}

} // namespace halab::lab::recording_lines
