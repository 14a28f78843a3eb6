#include "gui/learn/course/course_progress.h"

#include "base/json.h"
#include "base/words.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/course/saved_runs.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace course_progress {

constexpr int version = 1;
constexpr char mark[] = "halab_progress";
constexpr qsizetype idMax = 200, stepMax = 200;

/// Returns true if `id` is safe to use as part of a settings key.
bool isId(const QString& id)
{
    return !id.isEmpty() && id.size() <= idMax &&
        std::ranges::none_of(id, [](QChar c) { return c == u'/' || c == u'\\' || c < u' '; });
}

std::optional<CourseProgress::Lab> labFrom(const QJsonValue& value)
{
    const double score = value["score"].toDouble(-1);
    if (score < 0 || score > LabInfo::pointsMax)
        return std::nullopt;
    CourseProgress::Lab out{
        .result = {.score = int(score),
            .finished = value["finished"].toBool(),
            .step = shownLine(value["step"].toString()).left(stepMax),
            .finishedAt = QDateTime::fromString(value["finished_at"].toString(), Qt::ISODate).toLocalTime()}};
    auto run = lab::savedRunFrom(QJsonDocument(value["run"].toObject()).toJson(QJsonDocument::Compact).toStdString());
    if (run && !run->steps.empty())
        out.run = std::move(*run);
    return out;
}

/// Returns a sort key that matches LabProgress::save(): a finished result beats any score of an abandoned run.
std::pair<bool, int> rankOf(const LabProgress& result) { return {result.finished, result.score}; }

std::pair<std::size_t, int> rankOf(const std::optional<lab::SavedRun>& run)
{
    return run ? std::pair(run->steps.size(), run->score()) : std::pair<std::size_t, int>();
}

CourseProgress::Lab keptLab(const QString& id) { return {.result = LabProgress::load(id), .run = SavedRuns::load(id)}; }

} // namespace course_progress

std::string toJson(const CourseProgress& progress)
{
    json::Writer out;
    out.beginObject().field(course_progress::mark, course_progress::version).key("labs").beginObject();
    for (const auto& [id, one] : progress.labs) {
        out.key(id.toStdString()).beginObject();
        out.field("score", one.result.score).field("finished", one.result.finished);
        if (!one.result.step.isEmpty())
            out.field("step", one.result.step.toStdString());
        if (one.result.finishedAt.isValid())
            out.field("finished_at", one.result.finishedAt.toUTC().toString(Qt::ISODate).toStdString());
        if (one.run)
            out.key("run").raw(lab::toJson(*one.run));
        out.endObject();
    }
    return out.endObject().endObject().take();
}

Result<CourseProgress> progressFrom(std::string_view text)
{
    const auto tooLarge = [] { return fail(ErrorKind::Limit, Words::tr("It is too large for a file of progress.")); };
    if (text.size() > CourseProgress::bytesMax)
        return tooLarge();
    const auto file = QJsonDocument::fromJson(QByteArray(text.data(), qsizetype(text.size())));
    const int version = file[course_progress::mark].toInt();
    const auto labs = file["labs"].toObject();
    if (version > course_progress::version)
        return fail(ErrorKind::Unsupported, Words::tr("A newer HA Lab has saved it. Update HA Lab, and try again."));
    if (version != course_progress::version || !file["labs"].isObject())
        return fail(ErrorKind::InvalidInput, Words::tr("It is no file of progress, or it is damaged."));
    if (std::size_t(labs.size()) > CourseProgress::labsMax)
        return tooLarge();
    CourseProgress out;
    for (const auto& id : labs.keys()) {
        auto one = course_progress::labFrom(labs[id]);
        if (!one || !course_progress::isId(id))
            return fail(ErrorKind::InvalidInput,
                filled(Words::tr("Its entry for %1 is damaged."), {id.left(course_progress::idMax).toStdString()}));
        out.labs[id] = std::move(*one);
    }
    return out;
}

bool looksLikeProgress(std::string_view text)
{
    return text.find('"' + std::string(course_progress::mark) + '"') != std::string_view::npos;
}

std::optional<CourseProgress::Lab> improved(const CourseProgress::Lab& here, const CourseProgress::Lab& other)
{
    using course_progress::rankOf;
    const bool isBetter = rankOf(other.result) > rankOf(here.result);
    const bool isOver = here.result.finished && !other.result.finished; // it predates finishing the lab
    const bool isFurther = rankOf(other.run) > rankOf(here.run) && !isOver;
    if (!isBetter && !isFurther)
        return std::nullopt;
    CourseProgress::Lab out{.result = isBetter ? other.result : here.result, .run = isFurther ? other.run : here.run};
    if (out.run)
        out.result.step = (isFurther ? other : here).result.step;
    out.result.finishedAt = std::max(here.result.finishedAt, other.result.finishedAt); // an invalid time sorts first
    return out;
}

CourseProgress keptProgress()
{
    QSettings settings;
    settings.beginGroup(QStringLiteral("progress"));
    CourseProgress out;
    for (const auto& id : settings.childGroups())
        if (auto one = course_progress::keptLab(id); one.result.score >= 0 && course_progress::isId(id))
            out.labs[id] = std::move(one);
    return out;
}

QStringList bringProgress(const CourseProgress& brought)
{
    QStringList changed;
    for (const auto& [id, other] : brought.labs) {
        const auto better = improved(course_progress::keptLab(id), other);
        if (!better)
            continue;
        better->result.put(id);
        if (better->run)
            SavedRuns::keep(id, *better->run);
        changed << id;
    }
    return changed;
}

} // namespace halab::app
