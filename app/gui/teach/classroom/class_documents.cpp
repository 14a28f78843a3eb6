#include "gui/teach/classroom/class_documents.h"

#include "classroom/results.h"
#include "classroom/vote_bars.h"
#include "common/output/output_file.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/teach/classroom/class_workbook.h"
#include "host/disk.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace halab::app {

namespace {

struct ClassDocumentsText {
    Q_DECLARE_TR_FUNCTIONS(ClassPapers)
};

bool hasPassed(const classroom::ExerciseResult& result, const LessonCache& lessons)
{
    const auto* info = lessons.info(result.progress.lab);
    return result.progress.isDone() && result.progress.points >= (info ? info->passPoints : LabInfo::defaultPassPoints);
}

QStringList outcomesOf(const LessonCache& lessons, const std::string& lab)
{
    const auto* info = lessons.info(lab);
    return info ? info->outcomes : QStringList();
}

Certificate certificateOf(const classroom::Seat& seat, const LessonCache& lessons, const QString& course)
{
    Certificate certificate{.name = sanitizeLine(seat.name),
        .course = course,
        .from = {},
        .to = {},
        .exercises = {},
        .hasSignatureLine = true,
        .seat = seat.number};
    for (const auto& result : classroom::resultsInOrder(seat)) {
        const auto& lab = result.progress.lab;
        const auto day = localDay(result.begunAt);
        certificate.from = certificate.from.isValid() ? std::min(certificate.from, day) : day;
        certificate.to = std::max(certificate.to, localDay(result.workedUntil));
        certificate.exercises << Certificate::Exercise{.title = lessons.lessonFor(lab).title,
            .points = result.progress.points,
            .isPassed = hasPassed(result, lessons),
            .outcomes = outcomesOf(lessons, lab)};
    }
    return certificate;
}

/// Turns `name` into a portable, unique PDF file name, adding a number if needed. `taken` holds the names in use, in
/// lower case and without ".pdf". Adds the new name to `taken`.
QString uniquePdfFileName(const QString& name, QSet<QString>& taken)
{
    constexpr int lengthMax = 60;
    QString sanitized;
    for (const QChar c : name.left(lengthMax))
        sanitized += c.isLetterOrNumber() || c.isMark() || c == u'-' || c == u'(' || c == u')' || c.isSurrogate()
            ? c
            : QChar(u' ');
    sanitized = sanitized.simplified();
    auto unique = sanitized.isEmpty() ? ClassDocumentsText::tr("Student") : sanitized;
    for (int i = 2; taken.contains(unique.toLower()); ++i)
        unique = QStringLiteral("%1 %2").arg(sanitized).arg(i);
    taken << unique.toLower();
    return unique + QStringLiteral(".pdf");
}

} // namespace

QList<Certificate> certificatesForAllSeats(const classroom::Roster& roster, const LessonCache& lessons)
{
    const auto course = sanitizeLine(roster.task().course);
    QList<Certificate> certificates;
    for (const auto& [number, seat] : roster.seats())
        certificates << certificateOf(seat, lessons, course);
    return certificates;
}

QList<Certificate> certificatesOf(const classroom::Roster& roster, const LessonCache& lessons)
{
    auto certificates = certificatesForAllSeats(roster, lessons);
    certificates.removeIf([](const Certificate& certificate) { return certificate.exercises.isEmpty(); });
    return certificates;
}

ClassReport classReportOf(const classroom::Roster& roster, const LessonCache& lessons)
{
    ClassReport report{
        .course = sanitizeLine(roster.task().course), .from = {}, .to = {}, .exercises = {}, .students = {}};
    struct ExerciseTotals {
        Time begunAt = Time::max();
        int points = 0;
        ClassReport::Exercise exercise;
    };
    std::map<std::string, ExerciseTotals> sums;
    for (const auto& [number, seat] : roster.seats()) {
        ClassReport::Student student{.name = sanitizeLine(seat.name)};
        for (const auto& [lab, result] : seat.results) {
            auto& sum = sums[lab];
            sum.begunAt = std::min(sum.begunAt, result.begunAt);
            sum.points += result.progress.points;
            ++sum.exercise.attemptedBy;
            sum.exercise.passedBy += int(hasPassed(result, lessons));
            student.exercisesPassed += int(hasPassed(result, lessons));
            student.points += result.progress.points;
            student.minutes += classroom::minutesWorked(result);
            report.to = std::max(report.to, localDay(result.workedUntil));
        }
        report.students << student;
    }
    std::vector<std::pair<Time, std::string>> order;
    order.reserve(sums.size());
    for (const auto& [lab, sum] : sums)
        order.emplace_back(sum.begunAt, lab);
    std::ranges::sort(order);
    for (const auto& [begunAt, lab] : order) {
        auto& sum = sums[lab];
        sum.exercise.title = lessons.lessonFor(lab).title;
        sum.exercise.averagePoints = sum.points / sum.exercise.attemptedBy;
        sum.exercise.outcomes = outcomesOf(lessons, lab);
        report.exercises << sum.exercise;
    }
    for (const auto& poll : roster.audience().polls()) {
        ClassReport::Poll counted{.question = sanitizeLine(poll.question.prompt)};
        for (const auto& bar : classroom::groupVotes(poll.question, poll.tally()))
            counted.answers.append({.text = sanitizeLine(bar.label), .votes = bar.count, .isRight = bar.isRight});
        if (!poll.answers.empty())
            report.polls << counted;
    }
    report.phoneCount = int(classroom::countVotes(roster.audience().polls()).phones.size());
    if (!report.to.isValid()) // votes have no date
        report.to = QDate::currentDate();
    report.from = order.empty() ? report.to : localDay(order.front().first);
    return report;
}

Status writeClassDocuments(const std::string& folder, const classroom::Roster& roster, const LessonCache& lessons)
{
    QSet<QString> taken;
    std::map<std::string, std::string> files;
    const auto add = [&](const QString& name, const QByteArray& pdf) {
        files[uniquePdfFileName(name, taken).toStdString()] = pdf.toStdString();
    };
    add(ClassDocumentsText::tr("Report of the class"), classReportPdf(classReportOf(roster, lessons)));
    for (const auto& certificate : certificatesOf(roster, lessons))
        add(certificate.name, certificatePdf(certificate));
    return writeOutputFiles(FileChanges::inFolder(folder, files), OutputKind::Pdf);
}

} // namespace halab::app
