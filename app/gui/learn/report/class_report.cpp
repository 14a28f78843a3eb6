#include "gui/learn/report/class_report.h"

#include "gui/learn/report/certificate.h"
#include "gui/learn/report/paper.h"
#include "gui/learn/report/pdf_pages.h"

#include <QCoreApplication>

namespace halab::app {

namespace {

class ClassReportText {
    Q_DECLARE_TR_FUNCTIONS(ClassReport)

public:
    explicit ClassReportText(const ClassReport& report)
        : m_report(report)
    {
    }

    QString write()
    {
        add("h1", m_report.course.isEmpty() ? usualCourse() : m_report.course);
        add("p",
            tr("%1. Students: %2")
                .arg(courseDays(m_report.from, m_report.to), QString::number(m_report.students.size())),
            "class=\"muted\"");
        add("h2", tr("What the class can do now"));
        for (const auto& exercise : m_report.exercises)
            if (exercise.passed > 0)
                addOutcomes(exercise);
        add("h2", tr("Exercises"));
        addTable({tr("Exercise"), tr("Completed by"), tr("Points on average")});
        for (const auto& exercise : m_report.exercises)
            addRow({exercise.title, tr("%1 of %2").arg(exercise.passed).arg(m_report.students.size()),
                QString::number(exercise.points)});
        m_out += QStringLiteral("</table>\n");
        add("h2", tr("Students"));
        addTable({tr("Name"), tr("Exercises completed"), tr("Points"), tr("Minutes")});
        for (const auto& student : m_report.students)
            addRow({student.name, QString::number(student.passed), QString::number(student.points),
                QString::number(student.minutes)});
        m_out += QStringLiteral("</table>\n");
        return m_out;
    }

private:
    /// Returns an HTML element that contains `text`, escaped.
    static QString tagged(const char* tag, const char* attributes, const QString& text)
    {
        return QStringLiteral("<%1 %2>%3</%1>\n")
            .arg(QString::fromLatin1(tag), QString::fromLatin1(attributes), text.toHtmlEscaped());
    }
    void add(const char* tag, const QString& text, const char* attributes = "")
    {
        m_out += tagged(tag, attributes, text);
    }
    void addOutcomes(const ClassReport::Exercise& exercise)
    {
        add("h3",
            tr("%1: %2 of %3 students")
                .arg(inOwnDirection(exercise.title), QString::number(exercise.passed),
                    QString::number(m_report.students.size())));
        for (const auto& outcome : exercise.outcomes)
            add("p", QStringLiteral("✓  ") + outcome);
    }
    void addTable(const QStringList& columns)
    {
        m_out += QStringLiteral("<table width=\"100%\" cellspacing=\"0\" cellpadding=\"4\">\n<tr>");
        for (const auto& column : columns)
            m_out += tagged("th", column == columns.first() ? "" : "align=\"right\"", column);
        m_out += QStringLiteral("</tr>\n");
    }
    void addRow(const QStringList& cells)
    {
        m_out += QStringLiteral("<tr>");
        for (int i = 0; i < cells.size(); ++i)
            m_out += tagged("td", i == 0 ? "" : "align=\"right\"", cells[i]);
        m_out += QStringLiteral("</tr>\n");
    }

    const ClassReport& m_report;
    QString m_out;
};

} // namespace

QByteArray classReportPdf(const ClassReport& report)
{
    const auto title = report.course.isEmpty() ? usualCourse() : report.course;
    return pdfPagesOf(title, [&](QTextDocument&, int) { return ClassReportText(report).write(); });
}

} // namespace halab::app
