#include "gui/teach/classroom/class_papers.h"

#include "gui/kit/widgets/shown_text.h"
#include "gui/teach/classroom/class_workbook.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace halab::app {

namespace {

struct PapersText {
    Q_DECLARE_TR_FUNCTIONS(ClassPapers)
};

bool hasPassed(const classroom::Standing& result, const Lessons& lessons)
{
    const auto* info = lessons.info(result.progress.lab);
    return result.progress.isDone() && result.progress.points >= (info ? info->passPoints : LabInfo::pointsToPass);
}

QStringList outcomesOf(const Lessons& lessons, const std::string& lab)
{
    const auto* info = lessons.info(lab);
    return info ? info->outcomes : QStringList();
}

Certificate certificateOf(const classroom::Seat& seat, const Lessons& lessons, const QString& course)
{
    Certificate certificate{.name = shownLine(seat.name),
        .course = course,
        .from = {},
        .to = {},
        .exercises = {},
        .isSigned = true,
        .seat = seat.number};
    for (const auto& result : resultsInOrder(seat)) {
        const auto& lab = result.progress.lab;
        const auto day = localDay(result.begunAt);
        certificate.from = certificate.from.isValid() ? std::min(certificate.from, day) : day;
        certificate.to = std::max(certificate.to, localDay(result.workedUntil));
        certificate.exercises << Certificate::Exercise{.title = lessons.of(lab).title,
            .points = result.progress.points,
            .isPassed = hasPassed(result, lessons),
            .outcomes = outcomesOf(lessons, lab)};
    }
    return certificate;
}

/// Returns a portable PDF file name for `name` that is not in `taken`, and records it there.
QString fileNameOf(const QString& name, QSet<QString>& taken)
{
    constexpr int lettersMax = 60;
    QString plain;
    for (const QChar c : name.left(lettersMax))
        plain += c.isLetterOrNumber() || c.isMark() || c == u'-' || c == u'(' || c == u')' || c.isSurrogate()
            ? c
            : QChar(u' ');
    plain = plain.simplified();
    auto unique = plain.isEmpty() ? PapersText::tr("Student") : plain;
    for (int i = 2; taken.contains(unique.toLower()); ++i)
        unique = QStringLiteral("%1 %2").arg(plain).arg(i);
    taken << unique.toLower();
    return unique + QStringLiteral(".pdf");
}

} // namespace

QList<Certificate> wordsOfPapers(const classroom::Roster& roster, const Lessons& lessons)
{
    const auto course = shownLine(roster.task().course);
    QList<Certificate> all;
    for (const auto& [number, seat] : roster.seats())
        all << certificateOf(seat, lessons, course);
    return all;
}

QList<Certificate> certificatesOf(const classroom::Roster& roster, const Lessons& lessons)
{
    auto all = wordsOfPapers(roster, lessons);
    all.removeIf([](const Certificate& one) { return one.exercises.isEmpty(); });
    return all;
}

ClassReport classReportOf(const classroom::Roster& roster, const Lessons& lessons)
{
    ClassReport report{
        .course = shownLine(roster.task().course), .from = {}, .to = {}, .exercises = {}, .students = {}};
    struct Sum {
        Time begunAt = Time::max();
        int points = 0;
        ClassReport::Exercise exercise;
    };
    std::map<std::string, Sum> sums;
    for (const auto& [number, seat] : roster.seats()) {
        ClassReport::Student student{.name = shownLine(seat.name)};
        for (const auto& [lab, result] : seat.results) {
            auto& sum = sums[lab];
            sum.begunAt = std::min(sum.begunAt, result.begunAt);
            sum.points += result.progress.points;
            ++sum.exercise.worked;
            sum.exercise.passed += int(hasPassed(result, lessons));
            student.passed += int(hasPassed(result, lessons));
            student.points += result.progress.points;
            student.minutes += minutesWorked(result);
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
        sum.exercise.title = lessons.of(lab).title;
        sum.exercise.points = sum.points / sum.exercise.worked;
        sum.exercise.outcomes = outcomesOf(lessons, lab);
        report.exercises << sum.exercise;
    }
    report.from = order.empty() ? report.to : localDay(order.front().first);
    return report;
}

Status savePapers(Disk& disk, const std::string& folder, const classroom::Roster& roster, const Lessons& lessons)
{
    QSet<QString> taken;
    std::map<std::string, std::string> files;
    const auto add = [&](const QString& name, const QByteArray& pdf) {
        files[fileNameOf(name, taken).toStdString()] = pdf.toStdString();
    };
    add(PapersText::tr("Report of the class"), classReportPdf(classReportOf(roster, lessons)));
    for (const auto& certificate : certificatesOf(roster, lessons))
        add(certificate.name, certificatePdf(certificate));
    return disk.apply(FileChanges::inFolder(folder, files));
}

} // namespace halab::app
