// Tests the rendering of code in lab texts: code blocks keep their line breaks, and identifiers are not split across
// lines.

#include "exercise/code_blocks.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/teach/present/moment.h"
#include "support/registry.h"

#include <QRegularExpression>
#include <QTest>
#include <QTextBoundaryFinder>

using namespace halab;
using namespace halab::app;

namespace code_in_texts {

/// Returns `text` with ¦ inserted wherever Qt may break a line inside a word.
QString withBreaksShown(const QString& text)
{
    QTextBoundaryFinder finder(QTextBoundaryFinder::Line, text);
    QStringList pieces;
    for (qsizetype at = 0, end = 0; (end = finder.toNextBoundary()) >= 0; at = end)
        pieces << text.mid(at, end - at).remove(QChar(0x200B)).remove(QChar(QChar::ByteOrderMark));
    return pieces.join(u'¦').replace(QStringLiteral(" ¦"), QStringLiteral(" "));
}

} // namespace code_in_texts

class CodeInTextsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void blocks_data()
    {
        QTest::addColumn<QString>("markdown");
        QTest::addColumn<QString>("html");
        const auto row = [](const char* name, const char* markdown, const char* html) {
            QTest::newRow(name) << QString::fromUtf8(markdown) << QString::fromUtf8(html);
        };
        row("between words", "Add:\n\n```yaml\na:\n  - b\n```\n\nReload.", "Add: [a:\n  - b]Reload.");
        row("without empty lines", "Add:\n```\na: 1\n```\nReload.", "Add: [a: 1] Reload.");
        row("alone", "```\na\n\nb\n```", "[a\n\nb]");
        row("in a list", "1. Add:\n   ```\n   a:\n     b: 1\n   ```\n2. Reload.", "1. Add: [a:\n  b: 1]2. Reload.");
        row("the list goes on", "1. Add:\n\n```\na\n```\n\n2. Reload.", "1. Add: [a]2. Reload.");
        row("two", "```\na\n```\n```\nb\n```", "[a][b]");
        row("never closed", "Add:\n```\na\nb", "Add: [a\nb]");
        row("markup is text", "```\n<b>*a*</b>\n```", "[&lt;b&gt;*a*&lt;/b&gt;]");
        row("within a line", "```a``` b", "<code>a</code> b");
    }
    /// Checks the HTML used by the guide and the reports. In the expected text, [ ] marks a code block.
    void blocks()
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

    void theProjectorShowsNoFences()
    {
        QCOMPARE(
            withoutMarks(QStringLiteral("Add:\n```yaml\na: 1\n```\nReload.")), QStringLiteral("Add: a: 1 Reload."));
    }

    void namesStayWhole_data()
    {
        QTest::addColumn<int>("letters");
        QTest::addColumn<QString>("shown");
        const auto row = [](int letters, const char* shown) {
            QTest::addRow("%d %s", letters, shown) << letters << QString::fromUtf8(shown);
        };
        row(26, "alert_relabel_configs");
        row(36, "--storage.tsdb.path=/data-2");
        row(26, "--storage.tsdb.path=¦/data-2");
        row(26, "--cluster.peer=¦alertmanager-1:9094");
        row(26, "min_over_time(¦up{¦job=¦\"app\"}[5m]) == 0");
        row(26, "/etc/¦prometheus/¦prometheus.yml");
        row(26, "prometheus_¦notifications_¦dropped_¦total"); // longer than any line
    }
    void namesStayWhole()
    {
        QFETCH(int, letters);
        QFETCH(QString, shown);
        QCOMPARE(code_in_texts::withBreaksShown(withWholeNames(QString(shown).remove(u'¦'), letters)), shown);
    }

    void aFlagInASentenceStaysWhole()
    {
        const auto text = QStringLiteral("It started without --dispatch.start-delay.");
        QCOMPARE(code_in_texts::withBreaksShown(unbroken(text)), text);
    }
};

HALAB_TEST(CodeInTextsTest, "code_in_texts")
#include "code_in_texts_test.moc"
