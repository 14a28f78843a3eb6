#include "gui/learn/report/class_report.h"

#include "gui/learn/report/certificate.h"
#include "gui/learn/report/pdf_pages.h"
#include "gui/learn/report/print_style.h"

#include <QCoreApplication>

namespace halab::app {

namespace {

class ClassReportHtmlWriter {
    Q_DECLARE_TR_FUNCTIONS(ClassReport)

public:
    explicit ClassReportHtmlWriter(const ClassReport& report)
        : m_report(report)
    {
    }

    QString write()
    {
        addElement("h1", m_report.course.isEmpty() ? defaultCourseTitle() : m_report.course);
        addElement("p",
            tr("%1. Students: %2")
                .arg(formatCourseDates(m_report.from, m_report.to), QString::number(m_report.students.size())),
            "class=\"muted\"");
        addElement("h2", tr("What the class can do now"));
        for (const auto& exercise : m_report.exercises)
            if (exercise.passedBy > 0)
                addOutcomes(exercise);
        addElement("h2", tr("Exercises"));
        beginTable({tr("Exercise"), tr("Completed by"), tr("Points on average")});
        for (const auto& exercise : m_report.exercises)
            addRow({exercise.title, tr("%1 of %2").arg(exercise.passedBy).arg(m_report.students.size()),
                QString::number(exercise.averagePoints)});
        m_html += QStringLiteral("</table>\n");
        addElement("h2", tr("Students"));
        beginTable({tr("Name"), tr("Exercises completed"), tr("Points"), tr("Minutes")});
        for (const auto& student : m_report.students)
            addRow({student.name, QString::number(student.exercisesPassed), QString::number(student.points),
                QString::number(student.minutes)});
        m_html += QStringLiteral("</table>\n");
        if (!m_report.polls.isEmpty()) {
            addElement("h2", tr("Votes"));
            addElement("p", tr("Phones that have voted: %1").arg(m_report.phoneCount), "class=\"muted\"");
        }
        for (const auto& poll : m_report.polls)
            addPoll(poll);
        return m_html;
    }

private:
    /// Returns an HTML element that contains `text`, escaped.
    static QString element(const char* tag, const char* attributes, const QString& text)
    {
        return QStringLiteral("<%1 %2>%3</%1>\n")
            .arg(QString::fromLatin1(tag), QString::fromLatin1(attributes), text.toHtmlEscaped());
    }
    void addElement(const char* tag, const QString& text, const char* attributes = "")
    {
        m_html += element(tag, attributes, text);
    }
    void addOutcomes(const ClassReport::Exercise& exercise)
    {
        addElement("h3",
            tr("%1: %2 of %3 students")
                .arg(isolateRightToLeft(exercise.title), QString::number(exercise.passedBy),
                    QString::number(m_report.students.size())));
        for (const auto& outcome : exercise.outcomes)
            addElement("p", QStringLiteral("✓  ") + outcome);
    }
    void addPoll(const ClassReport::Poll& poll)
    {
        beginTable({poll.question, tr("Votes")});
        for (const auto& answer : poll.answers)
            addRow({answer.isRight ? answer.text + QStringLiteral("  ✓") : answer.text, QString::number(answer.votes)});
        m_html += QStringLiteral("</table>\n");
    }
    void beginTable(const QStringList& columns)
    {
        m_html += QStringLiteral("<table width=\"100%\" cellspacing=\"0\" cellpadding=\"4\">\n<tr>");
        for (const auto& column : columns)
            m_html += element("th", column == columns.first() ? "" : "align=\"right\"", column);
        m_html += QStringLiteral("</tr>\n");
    }
    void addRow(const QStringList& cells)
    {
        m_html += QStringLiteral("<tr>");
        for (int i = 0; i < cells.size(); ++i)
            m_html += element("td", i == 0 ? "" : "align=\"right\"", cells[i]);
        m_html += QStringLiteral("</tr>\n");
    }

    const ClassReport& m_report;
    QString m_html;
};

} // namespace

QByteArray classReportPdf(const ClassReport& report)
{
    const auto title = report.course.isEmpty() ? defaultCourseTitle() : report.course;
    return renderPdf(title, [&](QTextDocument&, int) { return ClassReportHtmlWriter(report).write(); });
}

} // namespace halab::app
