#include "lab/recording/redaction.h"

#include "base/gzip_stream.h"
#include "base/i18n.h"
#include "lab/journal/redaction.h"
#include "lab/recording/lines.h"
#include "lab/recording/regrader.h"

#include <optional>
#include <utility>

namespace halab::lab {

namespace {

/// Redacts the lines of a recording that hold the user's input: files, node settings and the journal.
class InputLineRedactor {
public:
    /// Returns one line of a recording with its secrets redacted. A line without user input is returned unchanged. Both
    /// `line` and the result end with a line break.
    std::string redactLine(const std::string& line)
    {
        const auto parse = [&] { return json::parse(line).value_or(json::Value()); };
        if (!m_redactor) {
            m_lab = recording_lines::readHeader(parse()).value_or(RecordedLab());
            // An exercise is redacted less aggressively: its texts must keep their meaning, and its students know them
            // anyway.
            m_redactor.emplace(m_lab.isCluster ? redact::RedactionPolicy{}
                                               : redact::RedactionPolicy{.scope = redact::RedactionScope::Recognized,
                                                     .comments = redact::CommentHandling::Redact});
        } else if (line.starts_with(R"({"file":)")) {
            return redactFile(parse());
        } else if (line.starts_with(R"({"given":)")) {
            auto entry = recording_lines::readEntry(parse(), m_lab.startedAt, [](std::size_t) { return SharedText(); });
            if (auto* node = entry ? std::get_if<RecordedNodeConfig>(&*entry) : nullptr)
                return redactNode(*node);
        } else if (line.starts_with(R"({"end":)")) {
            if (auto result = recording_lines::readEnd(parse(), m_lab.startedAt))
                return redactResult(*result);
        }
        return line;
    }

    redact::SecretSet secrets() const { return m_redactor ? m_redactor->secrets() : redact::SecretSet(); }

private:
    std::string redactFile(const json::Value& line)
    {
        const auto path = line["file"].text();
        return recording_lines::formatFile(path, m_redactor->redactFile(path, line["text"].text()));
    }

    std::string redactNode(RecordedNodeConfig& node)
    {
        for (auto& [path, text] : node.files)
            text = m_redactor->redactFile(path, text);
        for (auto& flag : node.flags)
            flag = m_redactor->redactArgument(node.node, flag);
        return recording_lines::formatNodeConfig(node);
    }

    std::string redactResult(RecordedResult& result)
    {
        // An oversized journal can be neither redacted nor continued, so it is left out.
        if (result.journal.size() > journal::journalBytesMax)
            result.journal.clear();
        if (auto actions = journal::parseJournal(result.journal)) {
            redactJournal(*actions, *m_redactor);
            result.journal = toJson(*actions);
        } else {
            result.journal = m_redactor->redactFile("journal.json", result.journal);
        }
        return recording_lines::formatEnd(result, m_lab.startedAt);
    }

    RecordedLab m_lab;
    std::optional<redact::Redactor> m_redactor;
};

/// Returns the score and verdict of a recording, or std::nullopt if it cannot be opened. A recording of a user's own
/// cluster has no score.
std::optional<std::pair<int, ExerciseVerdict>> gradeRecording(const std::string& bytes)
{
    const auto recording = readRecording(bytes);
    if (!recording || !exerciseOf(recording->lab))
        return std::nullopt;
    const auto regrade = Regrader::create(*recording);
    if (!regrade)
        return std::pair(0, ExerciseVerdict::Unknown);
    (*regrade)->finish();
    const auto guide = (*regrade)->guide();
    return std::pair(guide.score, guide.verdict);
}

} // namespace

Result<std::string> redactRecording(const std::string& bytes)
{
    // The first pass only collects the secrets, because an event may contain a secret that is identified in a later
    // line.
    const auto limits = recording_lines::lineLimits(bytes.size());
    InputLineRedactor inputs;
    bool needsRewrite = false;
    HALAB_TRY(forEachGzipLine(bytes, limits, [&](std::string_view text) {
        const auto line = std::string(text) + "\n";
        needsRewrite = inputs.redactLine(line) != line || needsRewrite;
        return Status();
    }));
    if (!needsRewrite)
        return bytes;

    const auto secrets = inputs.secrets();
    const auto outputName = I18n::tr("the recording");
    GzipWriter out;
    HALAB_TRY(forEachGzipLine(bytes, limits, [&](std::string_view text) {
        const auto line = secrets.replaceInJson(inputs.redactLine(std::string(text) + "\n"));
        out.append(line);
        return secrets.verifyAbsent(line, outputName);
    }));
    auto redacted = out.snapshot({});
    if (!secrets.empty() && gradeRecording(redacted) != gradeRecording(bytes))
        return fail(ErrorKind::InvalidInput,
            I18n::tr("Nothing was written, because the lab depends on a secret. Without it, the recording would not "
                     "open or would get another grade."));
    return redacted;
}

} // namespace halab::lab
