// Tests the rendering of code in lab texts. Code blocks keep their line breaks. An identifier is split across lines
// only if it is too long for one line.

#include "common/plain_text.h"
#include "exercise/code_blocks.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/markup.h"
#include "support/registry.h"

#include <QLabel>
#include <QRegularExpression>
#include <QTest>
#include <QTextBoundaryFinder>
#include <QTextCursor>
#include <QTextDocument>

using namespace halab;
using namespace halab::app;

namespace code_in_texts {

/// Returns `text` with ¦ inserted wherever Qt may break a line inside a word.
QString markBreakOpportunities(const QString& text)
{
    QTextBoundaryFinder finder(QTextBoundaryFinder::Line, text);
    QStringList pieces;
    for (qsizetype start = 0, end = 0; (end = finder.toNextBoundary()) >= 0; start = end)
        pieces << text.mid(start, end - start).remove(QChar(0x200B)).remove(QChar(QChar::ByteOrderMark));
    return pieces.join(u'¦').replace(QStringLiteral(" ¦"), QStringLiteral(" "));
}

} // namespace code_in_texts

class CodeInTextsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void convertsCodeBlocksToHtml_data()
    {
        QTest::addColumn<QString>("markdown");
        QTest::addColumn<QString>("html");
        const auto addRow = [](const char* name, const char* markdown, const char* html) {
            QTest::newRow(name) << QString::fromUtf8(markdown) << QString::fromUtf8(html);
        };
        addRow("between words", "Add:\n\n```yaml\na:\n  - b\n```\n\nReload.", "Add: [a:\n  - b]Reload.");
        addRow("without empty lines", "Add:\n```\na: 1\n```\nReload.", "Add: [a: 1] Reload.");
        addRow("alone", "```\na\n\nb\n```", "[a\n\nb]");
        addRow("in a list", "1. Add:\n   ```\n   a:\n     b: 1\n   ```\n2. Reload.", "1. Add: [a:\n  b: 1]2. Reload.");
        addRow("the list goes on", "1. Add:\n\n```\na\n```\n\n2. Reload.", "1. Add: [a]2. Reload.");
        addRow("two", "```\na\n```\n```\nb\n```", "[a][b]");
        addRow("never closed", "Add:\n```\na\nb", "Add: [a\nb]");
        addRow("markup is text", "```\n<b>*a*</b>\n```", "[&lt;b&gt;*a*&lt;/b&gt;]");
        addRow("within a line", "```a``` b", "<code>a</code> b");
    }
    /// Checks the HTML used by the guide and the reports. In the expected text, [ ] marks a code block.
    void convertsCodeBlocksToHtml()
    {
        QFETCH(QString, markdown);
        const auto html = labTextAsHtml(markdown.toStdString())
                              .replace(QStringLiteral("<pre><code>"), QStringLiteral("["))
                              .replace(QStringLiteral("</code></pre>"), QStringLiteral("]"))
                              .replace(QStringLiteral("&nbsp;"), QStringLiteral(" "))
                              .remove(QRegularExpression(QStringLiteral("</?p\\b[^>]*>")));
        QTEST(html, "html");
        QCOMPARE(lab::withoutCodeBlocks(markdown.toStdString()).size(), markdown.toStdString().size());
    }

    void shadesInlineCode()
    {
        QLabel label;
        showLabText(&label, "Draw the metric `up`.");
        QTextDocument document;
        document.setHtml(label.text());
        QCOMPARE(document.find("up").charFormat().background().style(), Qt::SolidPattern);
        QCOMPARE(document.find("metric").charFormat().background().style(), Qt::NoBrush);
    }

    void plainTextOmitsCodeFences()
    {
        QCOMPARE(
            stripLabMarkdown(QStringLiteral("Add:\n```yaml\na: 1\n```\nReload.")), QStringLiteral("Add: a: 1 Reload."));
    }

    void breaksOnlyOverlongIdentifiers_data()
    {
        QTest::addColumn<int>("lineLength");
        QTest::addColumn<QString>("expectedText");
        const auto addRow = [](int lineLength, const char* expected) {
            QTest::addRow("%d %s", lineLength, expected) << lineLength << QString::fromUtf8(expected);
        };
        addRow(26, "alert_relabel_configs");
        addRow(36, "--storage.tsdb.path=/data-2");
        addRow(26, "--storage.tsdb.path=¦/data-2");
        addRow(26, "--cluster.peer=¦alertmanager-1:9094");
        addRow(26, "min_over_time(¦up{¦job=¦\"app\"}[5m]) == 0");
        addRow(26, "/etc/¦prometheus/¦prometheus.yml");
        addRow(26, "prometheus_¦notifications_¦dropped_¦total"); // longer than any line
        addRow(26, "topologySpreadConstraints:");
        addRow(26, "required¦During¦Scheduling¦Ignored¦During¦Execution:");
    }
    void breaksOnlyOverlongIdentifiers()
    {
        QFETCH(int, lineLength);
        QFETCH(QString, expectedText);
        QCOMPARE(
            code_in_texts::markBreakOpportunities(addCodeBreakHints(QString(expectedText).remove(u'¦'), lineLength)),
            expectedText);
    }

    void doesNotBreakFlagInSentence()
    {
        const auto text = QStringLiteral("It started without --dispatch.start-delay.");
        QCOMPARE(code_in_texts::markBreakOpportunities(keepFlagsAndUnitsIntact(text)), text);
    }
};

HALAB_TEST(CodeInTextsTest, "code_in_texts")
#include "code_in_texts_test.moc"
