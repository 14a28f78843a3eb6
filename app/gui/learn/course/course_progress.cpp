#include "gui/learn/course/course_progress.h"

#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "common/progress/saved_runs.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int progressFormatVersion = 1;
constexpr char progressMarkerKey[] = "halab_progress";
constexpr qsizetype labIdCharsMax = 200, stepTitleCharsMax = 200, solvedCausesMax = 1000;

void writeCauseNumbers(json::Writer& out, const char* key, const QMap<QString, int>& numbers)
{
    if (numbers.isEmpty())
        return;
    out.key(key).beginObject();
    for (auto cause = numbers.begin(); cause != numbers.end(); ++cause)
        out.field(cause.key().toStdString(), cause.value());
    out.endObject();
}

/// Returns true if `id` is safe to use as part of a settings key.
bool isValidLabId(const QString& id)
{
    return !id.isEmpty() && id.size() <= labIdCharsMax &&
        std::ranges::none_of(id, [](QChar c) { return c == u'/' || c == u'\\' || c < u' '; });
}

std::optional<CourseProgress::LabEntry> parseLabEntry(const QJsonValue& value)
{
    const double score = value["score"].toDouble(-1);
    if (score < 0 || score > LabInfo::pointsMax)
        return std::nullopt;
    CourseProgress::LabEntry out{
        .result = {.score = int(score),
            .finished = value["finished"].toBool(),
            .step = sanitizeLine(value["step"].toString()).left(stepTitleCharsMax),
            .finishedAt = QDateTime::fromString(value["finished_at"].toString(), Qt::ISODate).toLocalTime()}};
    const auto causes = value["causes"].toObject();
    for (const auto& id : causes.keys().mid(0, solvedCausesMax))
        if (isValidLabId(id) && causes[id].toInt(-1) >= 0)
            out.result.solvedCauses[id] = causes[id].toInt();
    const auto times = value["cause_seconds"].toObject();
    for (const auto& id : out.result.solvedCauses.keys())
        if (times[id].toInt(-1) >= 0)
            out.result.causeSeconds[id] = times[id].toInt();
    auto run = lab::parseSavedRun(QJsonDocument(value["run"].toObject()).toJson(QJsonDocument::Compact).toStdString());
    if (run && !run->steps.empty())
        out.run = std::move(*run);
    return out;
}

/// Returns a sort key that matches LabProgress::save(): a finished result beats any score of an abandoned run.
std::pair<bool, int> progressRank(const LabProgress& result) { return {result.finished, result.score}; }

std::pair<std::size_t, int> progressRank(const std::optional<lab::SavedRun>& run)
{
    return run ? std::pair(run->steps.size(), run->score()) : std::pair<std::size_t, int>();
}

CourseProgress::LabEntry loadLabEntry(const QString& id)
{
    return {.result = LabProgress::load(id), .run = SavedRuns::load(id)};
}

} // namespace

std::string toJson(const CourseProgress& progress)
{
    json::Writer out;
    out.beginObject().field(progressMarkerKey, progressFormatVersion).key("labs").beginObject();
    for (const auto& [id, entry] : progress.labs) {
        out.key(id.toStdString()).beginObject();
        out.field("score", entry.result.score).field("finished", entry.result.finished);
        if (!entry.result.step.isEmpty())
            out.field("step", entry.result.step.toStdString());
        if (entry.result.finishedAt.isValid())
            out.field("finished_at", entry.result.finishedAt.toUTC().toString(Qt::ISODate).toStdString());
        writeCauseNumbers(out, "causes", entry.result.solvedCauses);
        writeCauseNumbers(out, "cause_seconds", entry.result.causeSeconds);
        if (entry.run)
            out.key("run").raw(lab::toJson(*entry.run));
        out.endObject();
    }
    return out.endObject().endObject().take();
}

Result<CourseProgress> parseCourseProgress(std::string_view text)
{
    const auto tooLarge = [] {
        return fail(ErrorKind::Limit,
            formatText(I18n::tr("It is too large for a progress file. The limits are %1 MiB and %2 exercises."),
                {std::to_string(CourseProgress::bytesMax >> 20U), std::to_string(CourseProgress::labsMax)}));
    };
    if (text.size() > CourseProgress::bytesMax)
        return tooLarge();
    const auto file = QJsonDocument::fromJson(QByteArray(text.data(), qsizetype(text.size())));
    const int version = file[progressMarkerKey].toInt();
    const auto labs = file["labs"].toObject();
    if (version > progressFormatVersion)
        return fail(ErrorKind::Unsupported, I18n::tr("A newer HA Lab has saved it. Update HA Lab, and try again."));
    if (version != progressFormatVersion || !file["labs"].isObject())
        return fail(ErrorKind::InvalidInput, I18n::tr("It is no file of progress, or it is damaged."));
    if (std::size_t(labs.size()) > CourseProgress::labsMax)
        return tooLarge();
    CourseProgress out;
    for (const auto& id : labs.keys()) {
        auto entry = parseLabEntry(labs[id]);
        if (!entry || !isValidLabId(id))
            return fail(ErrorKind::InvalidInput,
                formatText(I18n::tr("Its entry for %1 is damaged."), {id.left(labIdCharsMax).toStdString()}));
        out.labs[id] = std::move(*entry);
    }
    return out;
}

bool looksLikeProgress(std::string_view text)
{
    return trimmed(text, asciiSpace).starts_with('{') && text.contains('"' + std::string(progressMarkerKey) + '"');
}

std::optional<CourseProgress::LabEntry> mergeLabProgress(
    const CourseProgress::LabEntry& local, const CourseProgress::LabEntry& imported)
{
    const bool isBetter = progressRank(imported.result) > progressRank(local.result);
    const bool isImportedRunStale = local.result.finished && !imported.result.finished; // it predates finishing the lab
    const bool isFurther = progressRank(imported.run) > progressRank(local.run) && !isImportedRunStale;
    auto withCauses = local.result;
    if (!withCauses.addSolvedCauses(imported.result) && !isBetter && !isFurther)
        return std::nullopt;
    CourseProgress::LabEntry out{
        .result = isBetter ? imported.result : local.result, .run = isFurther ? imported.run : local.run};
    out.result.solvedCauses = withCauses.solvedCauses;
    out.result.causeSeconds = withCauses.causeSeconds;
    if (out.run)
        out.result.step = (isFurther ? imported : local).result.step;
    // an invalid time sorts first
    out.result.finishedAt = std::max(local.result.finishedAt, imported.result.finishedAt);
    return out;
}

CourseProgress loadCourseProgress()
{
    QSettings settings;
    settings.beginGroup(QStringLiteral("progress"));
    CourseProgress out;
    for (const auto& id : settings.childGroups())
        if (auto entry = loadLabEntry(id); entry.result.score >= 0 && isValidLabId(id))
            out.labs[id] = std::move(entry);
    return out;
}

QStringList importCourseProgress(const CourseProgress& imported)
{
    QStringList changed;
    for (const auto& [id, entry] : imported.labs) {
        const auto merged = mergeLabProgress(loadLabEntry(id), entry);
        if (!merged)
            continue;
        merged->result.overwrite(id);
        if (merged->run)
            SavedRuns::overwrite(id, *merged->run);
        changed << id;
    }
    if (!changed.isEmpty())
        requestPersistentStorage();
    return changed;
}

} // namespace halab::app
