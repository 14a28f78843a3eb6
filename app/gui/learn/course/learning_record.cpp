#include "gui/learn/course/learning_record.h"

#include "base/compression.h"
#include "base/hash.h"
#include "base/json.h"
#include "gui/learn/course/saved_runs.h"

#include <algorithm>

namespace halab::app {

namespace learning_record_detail {

// The data is "1." and gzipped JSON in base64url, which every platform stores unchanged:
// {KEY: {"score": 57, "finished": false, "step": "…", "run": "…"}}
constexpr QLatin1String version("1.");
constexpr auto letters = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;
constexpr std::size_t plainBytesMax = 1024UL * 1024;

/// Returns a short hash of the lab's id, to save space in the record.
std::string keyOf(const LabInfo& lab) { return sha256Hex(lab.id.toStdString()).substr(0, 8); }

struct Begun {
    LabInfo lab;
    LabProgress progress;
    std::optional<lab::SavedRun> run = {};
};

/// Returns an empty string if the result would exceed the size limits.
QString dataOf(const std::vector<Begun>& begun)
{
    json::Writer out;
    out.beginObject();
    for (const auto& [lab, progress, run] : begun) {
        out.key(keyOf(lab)).beginObject().field("score", progress.score).field("finished", progress.finished);
        if (run)
            out.field("step", progress.step.toStdString()).field("run", toJson(*run));
        out.endObject();
    }
    const auto& plain = out.endObject().text();
    const QString data = version + QLatin1String(QByteArray::fromStdString(gzip(plain, 9)).toBase64(letters));
    return plain.size() <= plainBytesMax && data.size() <= LearningRecord::dataLettersMax ? data : QString();
}

} // namespace learning_record_detail

LearningRecord learningRecordOf(const QList<LabInfo>& labs, const QString& last)
{
    namespace detail = learning_record_detail;
    std::vector<detail::Begun> begun;
    int points = 0;
    bool isFinished = !labs.isEmpty(), isPassed = isFinished;
    for (const auto& lab : labs) {
        const auto progress = LabProgress::load(lab.id);
        points += std::clamp(progress.score, 0, LabInfo::pointsMax);
        isFinished = isFinished && progress.finished;
        isPassed = isPassed && progress.isPassed(lab.passPoints);
        if (progress.score >= 0)
            begun.insert(lab.id == last ? begun.begin() : begun.end(), {.lab = lab, .progress = progress});
    }
    for (auto& one : begun) {
        one.run = SavedRuns::load(one.lab.id);
        if (one.run && detail::dataOf(begun).isEmpty())
            one.run.reset();
    }
    return {.status = QString::fromLatin1(isPassed ? "passed"
                    : isFinished                   ? "completed"
                                                   : "incomplete"),
        .score = labs.isEmpty() ? 0 : points / int(labs.size()),
        .location = last,
        .data = detail::dataOf(begun)};
}

Status bringLearningRecord(const LearningRecord& record, const QList<LabInfo>& labs)
{
    namespace detail = learning_record_detail;
    if (record.data.isEmpty())
        return {};
    if (!record.data.startsWith(detail::version) || record.data.size() > LearningRecord::dataLettersMax)
        return fail(ErrorKind::InvalidInput, "this release of HA Lab has not written it");
    const auto bytes = QByteArray::fromBase64(record.data.mid(detail::version.size()).toLatin1(), detail::letters);
    const auto text = gunzip(bytes.toStdString(), detail::plainBytesMax);
    HALAB_TRY(text);
    const auto all = json::parse(*text);
    HALAB_TRY(all);
    auto ordered = labs; // save the most recent lab last, so that the start page offers it
    std::ranges::stable_partition(ordered, [&](const LabInfo& lab) { return lab.id != record.location; });
    for (const auto& lab : ordered) {
        const auto& kept = (*all)[detail::keyOf(lab)];
        if (kept.isNull())
            continue;
        if (const auto run = lab::savedRunFrom(kept["run"].text()))
            SavedRuns::keep(lab.id, *run);
        const LabProgress progress{.score = int(std::clamp(kept["score"].numberOr(0), 0.0, double(LabInfo::pointsMax))),
            .finished = kept["finished"].boolOr(false),
            .step = QString::fromStdString(kept["step"].text())};
        progress.save(lab.id);
    }
    return {};
}

} // namespace halab::app
