#include "lab/recording/lines.h"

#include "base/text.h"
#include "lab/recording/fields.h"

#include <algorithm>
#include <array>

namespace halab::lab::recording_lines {

namespace {

template <class Value> using Word = std::pair<Value, std::string_view>;

constexpr std::array<Word<EvidenceFact::Kind>, 6> factKindNames{{{EvidenceFact::Kind::State, "state"},
    {EvidenceFact::Kind::Role, "role"}, {EvidenceFact::Kind::Guest, "guest"}, {EvidenceFact::Kind::Delay, "delay"},
    {EvidenceFact::Kind::Late, "late"}, {EvidenceFact::Kind::Speed, "speed"}}};

using CommandKind = RunnerCommand::Kind;
constexpr std::array<Word<CommandKind>, 10> commandKindNames{{{CommandKind::ShowHint, "hint"},
    {CommandKind::Skip, "skip"}, {CommandKind::Solve, "solve"}, {CommandKind::Replay, "replay"},
    {CommandKind::EndSolving, "solving ends"}, {CommandKind::RestorePoints, "give back"},
    {CommandKind::RestoreHintCost, "hint cost"}, {CommandKind::Play, "play"},
    {CommandKind::WithholdPoints, "no points"}, {CommandKind::EndPreparation, "prepared"}}};

template <class Value, std::size_t Size>
std::string_view nameOfValue(Value value, const std::array<Word<Value>, Size>& names)
{
    return std::ranges::find(names, value, &Word<Value>::first)->second;
}

template <class Value, std::size_t Size>
std::optional<Value> valueOfName(std::string_view name, const std::array<Word<Value>, Size>& names)
{
    const auto found = std::ranges::find(names, name, &Word<Value>::second);
    return found == names.end() ? std::nullopt : std::optional(found->first);
}

std::string finishLine(json::Writer& out) { return out.endObject().take() + "\n"; }

/// Writes a string, integer or bool as itself, and a double as a one-element array so that it keeps its type.
void writeFieldValue(json::Writer& out, const FieldValue& value)
{
    if (const auto* text = std::get_if<std::string>(&value))
        out.raw(json::quotePlain(*text));
    else if (const auto* integer = std::get_if<std::int64_t>(&value))
        out.integer(*integer);
    else if (const auto* number = std::get_if<double>(&value))
        out.beginArray().number(std::isfinite(*number) ? *number : 0).endArray();
    else
        out.boolean(std::get<bool>(value));
}

std::optional<FieldValue> readFieldValue(const json::Value& value)
{
    if (value.string())
        return *value.string();
    if (value.boolean())
        return *value.boolean();
    if (value.number() && std::abs(*value.number()) <= exactIntegerMax)
        return static_cast<std::int64_t>(*value.number());
    if (value.array() && value.size() == 1 && value.at(0).number())
        return *value.at(0).number();
    return std::nullopt;
}

std::map<std::string, std::string> readStringMap(const json::Value& value, FieldReader& line)
{
    std::map<std::string, std::string> out;
    if (!value.isNull() && !value.object())
        line.invalidate();
    for (std::size_t i = 0; value.object() && i < value.size(); ++i) {
        const auto& [name, text] = (*value.object())[i];
        if (!text.string())
            line.invalidate();
        out[name] = text.text();
    }
    return out;
}

void writeStringMap(json::Writer& out, std::string_view key, const std::map<std::string, std::string>& texts)
{
    out.key(key).beginObject();
    for (const auto& [name, text] : texts)
        out.key(name).raw(json::quotePlain(text));
    out.endObject();
}

std::optional<RecordedEntry> readEvent(FieldReader& line, Time start)
{
    RecordedEvent out;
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
        auto value = readFieldValue(fields.at(i + 1));
        if (!fields.at(i).string() || !value)
            return std::nullopt;
        event.fields.emplace_back(fields.at(i).text(), std::move(*value));
    }
    return line.isValid() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

std::optional<RecordedEntry> readFact(FieldReader& line)
{
    const auto kind = valueOfName(line.text("fact"), factKindNames);
    EvidenceFact out{.kind = kind.value_or(EvidenceFact::Kind::State), .argument = line.text("about"), .value = {}};
    if (line.has("is"))
        out.value = line.text("is");
    return kind && line.isValid() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

std::optional<RecordedEntry> readApiResponse(FieldReader& line, Time start, const BodyLookup& bodyOf)
{
    RecordedApiResponse out{.node = line.text("api"),
        .path = line.text("path"),
        .requestedAt = line.time("at", start),
        .status = line.smallInteger("status"),
        .isJson = line.flag("json"),
        .body = {}};
    if (line.has("body")) {
        out.body = bodyOf(line.count("body"));
        if (!out.body)
            return std::nullopt;
    }
    return line.isValid() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

std::optional<RecordedEntry> readNodeConfig(FieldReader& line)
{
    RecordedNodeConfig out{.node = line.text("given"), .files = readStringMap(line.value("files"), line), .flags = {}};
    const auto& flags = line.value("flags");
    for (std::size_t i = 0; i < flags.size(); ++i)
        out.flags.push_back(flags.at(i).text());
    return line.isValid() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

std::optional<RecordedEntry> readCommand(FieldReader& line)
{
    const auto kind = valueOfName(line.text("order"), commandKindNames);
    RunnerCommand out{.kind = kind.value_or(CommandKind::ShowHint), .number = line.count("number")};
    if (const auto& saved = line.value("saved"); saved.object()) {
        FieldReader step(saved);
        out.saved.id = step.text("id");
        out.saved.solved = step.flag("solved");
        out.saved.skipped = step.flag("skipped");
        out.saved.answers = readStringMap(step.value("answers"), step);
        if (const auto* points = step.value("points").object()) {
            for (const auto& [check, count] : *points)
                out.saved.points[check] = static_cast<int>(std::clamp(count.numberOr(0), 0.0, 100.0));
        }
        if (!step.isValid())
            return std::nullopt;
    }
    return kind && line.isValid() ? std::optional<RecordedEntry>(std::move(out)) : std::nullopt;
}

} // namespace

std::string formatHeader(const RecordedLab& lab)
{
    json::Writer out;
    out.beginObject().field("halab_recording", Recording::version);
    FieldWriter fields(out, lab.startedAt);
    fields.text("lab", lab.id);
    fields.text("title", lab.title);
    fields.text("runtime", lab.runtime);
    fields.text("timing", lab.timing);
    if (lab.part != LabPart::Long)
        fields.text("part", std::string(labPartName(lab.part)));
    fields.text("seed", std::to_string(lab.seed));
    fields.text("started", std::to_string(unixNanoseconds(lab.startedAt)));
    fields.flag("cluster", lab.isCluster);
    fields.flag("headless", lab.headless);
    fields.flag("solve_counts", lab.solveCounts);
    fields.flag("reopens_checks", lab.reopensChecks);
    fields.flag("restarts_deadlines", lab.restartsDeadlines);
    fields.flag("counts_from_last_attempt", lab.countsFromLastAttempt);
    fields.integer("earlier_hints", lab.earlierAttempts.hintCount);
    fields.flag("has_seen_cause", lab.earlierAttempts.hasSeenCause);
    return finishLine(out);
}

std::string formatFile(const std::string& path, const std::string& text)
{
    json::Writer out;
    out.beginObject().key("file").raw(json::quotePlain(path)).key("text").raw(json::quotePlain(text));
    return finishLine(out);
}

std::string formatBody(std::size_t number, const std::string& text)
{
    json::Writer out;
    out.beginObject().field("body", static_cast<std::int64_t>(number)).key("text").raw(json::quotePlain(text));
    return finishLine(out);
}

std::string formatBody(std::size_t number, std::size_t baseNumber, const TextDelta& change)
{
    json::Writer out;
    out.beginObject()
        .field("body", static_cast<std::int64_t>(number))
        .field("like", static_cast<std::int64_t>(baseNumber));
    out.key("lines").beginArray();
    for (const auto& part : change) {
        if (const auto* newLines = std::get_if<1>(&part))
            out.raw(json::quotePlain(*newLines));
        else
            out.beginArray()
                .integer(static_cast<std::int64_t>(std::get<0>(part).first))
                .integer(static_cast<std::int64_t>(std::get<0>(part).second))
                .endArray();
    }
    out.endArray();
    return finishLine(out);
}

std::string formatEvent(const Event& event, Time start, bool isSecret)
{
    json::Writer out;
    out.beginObject().field("event", static_cast<std::int64_t>(event.id));
    FieldWriter fields(out, start);
    fields.time("at", event.at);
    fields.text("node", event.node);
    fields.text("kind", event.kind);
    fields.integer("cause", static_cast<std::int64_t>(event.cause));
    fields.text("reason", event.reason);
    fields.text("text", event.text);
    fields.flag("secret", isSecret);
    if (!event.fields.empty()) {
        out.key("fields").beginArray();
        for (const auto& [name, value] : event.fields) {
            out.string(name);
            writeFieldValue(out, value);
        }
        out.endArray();
    }
    return finishLine(out);
}

std::string formatFact(const EvidenceFact& fact)
{
    json::Writer out;
    out.beginObject().field("fact", nameOfValue(fact.kind, factKindNames));
    if (!fact.argument.empty())
        out.key("about").raw(json::quotePlain(fact.argument));
    if (fact.value)
        out.key("is").raw(json::quotePlain(*fact.value));
    return finishLine(out);
}

std::string formatApiResponse(const RecordedApiResponse& fact, Time start, std::size_t bodyNumber)
{
    json::Writer out;
    out.beginObject().field("api", fact.node).key("path").raw(json::quotePlain(fact.path));
    FieldWriter fields(out, start);
    fields.time("at", fact.requestedAt);
    fields.integer("status", fact.status);
    fields.flag("json", fact.isJson);
    if (fact.body)
        out.field("body", static_cast<std::int64_t>(bodyNumber));
    return finishLine(out);
}

std::string formatNodeConfig(const RecordedNodeConfig& fact)
{
    json::Writer out;
    out.beginObject().field("given", fact.node);
    writeStringMap(out, "files", fact.files);
    out.key("flags").beginArray();
    for (const auto& flag : fact.flags)
        out.raw(json::quotePlain(flag));
    out.endArray();
    return finishLine(out);
}

std::string formatEvaluation(const RecordedEvaluation& evaluation, Time start)
{
    json::Writer out;
    out.beginObject().field("look", static_cast<std::int64_t>((evaluation.at - start).count()));
    FieldWriter(out, start).integer("events", static_cast<std::int64_t>(evaluation.eventCount));
    return finishLine(out);
}

std::string formatCommand(const RunnerCommand& command)
{
    json::Writer out;
    out.beginObject().field("order", nameOfValue(command.kind, commandKindNames));
    FieldWriter fields(out, zeroTime);
    fields.integer("number", static_cast<std::int64_t>(command.number));
    if (command.kind == RunnerCommand::Kind::RestorePoints) {
        out.key("saved").beginObject().field("id", command.saved.id);
        fields.flag("solved", command.saved.solved);
        fields.flag("skipped", command.saved.skipped);
        writeStringMap(out, "answers", command.saved.answers);
        out.key("points").objectOf(command.saved.points).endObject();
    }
    return finishLine(out);
}

std::string formatEnd(const RecordedResult& result, Time start)
{
    json::Writer out;
    out.beginObject().field("end", static_cast<std::int64_t>((result.at - start).count()));
    out.field("score", result.score).field("of", result.scoreMax).field("finished", result.isFinished);
    out.field("verdict", verdictName(result.verdict));
    FieldWriter fields(out, start);
    fields.flag("cut", result.isTruncated);
    fields.text("journal", result.journal);
    return finishLine(out);
}

Result<RecordedLab> readHeader(const json::Value& line)
{
    FieldReader fields(line);
    const auto version = fields.integer("halab_recording");
    if (!fields.isValid() || version < 1)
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
        .reopensChecks = fields.flag("reopens_checks"),
        .restartsDeadlines = fields.flag("restarts_deadlines"),
        .countsFromLastAttempt = fields.flag("counts_from_last_attempt"),
        .part = labPartNamed(fields.text("part")),
        .earlierAttempts = {.hintCount = fields.smallInteger("earlier_hints"),
            .hasSeenCause = fields.flag("has_seen_cause")},
        .files = {}};
    const auto seed = parseWholeNumber<std::uint64_t>(fields.text("seed"));
    const auto started = parseWholeNumber<std::int64_t>(fields.text("started"));
    const auto isIdCharacter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; };
    // the id is also used as a folder name
    const bool isValidId = !out.id.empty() && std::ranges::all_of(out.id, isIdCharacter);
    // Leaves headroom so that later times cannot overflow Time.
    constexpr std::int64_t startedMax = std::numeric_limits<std::int64_t>::max() / 4 * 3;
    if (!fields.isValid() || !seed || !started || *started < 0 || *started > startedMax || !isValidId ||
        (out.runtime != "loopback" && out.runtime != "simulated" && out.runtime != "binaries"))
        return fail(ErrorKind::InvalidInput, "this recording is damaged: line 1");
    out.seed = *seed;
    out.startedAt = Time{Duration{*started}};
    return out;
}

SharedText readBody(const json::Value& value, const BodyLookup& bodyOf)
{
    if (const auto* text = value["text"].string())
        return std::make_shared<const std::string>(*text);
    FieldReader line(value);
    const auto before = bodyOf(line.count("like"));
    const auto& lines = value["lines"];
    TextDelta change;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto& part = lines.at(i);
        const double first = part.at(0).numberOr(-1), count = part.at(1).numberOr(-1);
        if (part.string())
            change.emplace_back(*part.string());
        else if (first >= 0 && first <= exactIntegerMax && count >= 0 && count <= exactIntegerMax)
            change.emplace_back(std::pair{static_cast<std::size_t>(first), static_cast<std::size_t>(count)});
        else
            return {};
    }
    auto out = std::make_shared<std::string>();
    return before && line.isValid() && applyTextDelta(*before, change, *out) ? out : SharedText();
}

std::optional<RecordedEntry> readEntry(const json::Value& value, Time start, const BodyLookup& bodyOf)
{
    FieldReader line(value);
    if (line.has("event"))
        return readEvent(line, start);
    if (line.has("look")) {
        const RecordedEvaluation out{.at = line.time("look", start), .eventCount = line.count("events")};
        return line.isValid() ? std::optional<RecordedEntry>(out) : std::nullopt;
    }
    if (line.has("view"))
        return readViewChange(line, start, bodyOf);
    if (line.has("fact"))
        return readFact(line);
    if (line.has("api"))
        return readApiResponse(line, start, bodyOf);
    if (line.has("given"))
        return readNodeConfig(line);
    return line.has("order") ? readCommand(line) : std::nullopt;
}

std::optional<RecordedResult> readEnd(const json::Value& value, Time start)
{
    FieldReader line(value);
    RecordedResult out{.at = line.time("end", start),
        .score = line.smallInteger("score"),
        .scoreMax = line.smallInteger("of"),
        .isFinished = line.flag("finished"),
        .isTruncated = line.flag("cut"),
        .journal = line.text("journal")};
    const auto verdict = line.text("verdict");
    for (const auto candidate : {ExerciseVerdict::Unknown, ExerciseVerdict::Pass, ExerciseVerdict::Fail}) {
        if (verdictName(candidate) == verdict)
            out.verdict = candidate;
    }
    return line.isValid() && line.has("end") ? std::optional(out) : std::nullopt;
}

} // namespace halab::lab::recording_lines
