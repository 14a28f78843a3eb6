// Tests which markers disappear when a lab's text is shown without formatting.

#include "common/inline_markdown.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::app;

class InlineMarkdownTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void removesOnlyMarkers_data()
    {
        QTest::addColumn<QString>("expected");
        for (const char* literal :
            {"2 * 15 s, 3 * 15 s", "2*15 and 3*15", "a=~'.*' or b=~'.*'", "*.yml and *.yaml", "a ** b ** c", "a ` b"})
            QTest::newRow(literal) << literal;
        QTest::newRow("*Stop* **it**, ***now***") << "Stop it, now";
        QTest::newRow("`a*b*c` and `**`") << "a*b*c and **";
        QTest::newRow("**2 * 15 s** and *3 * 5*") << "2 * 15 s and 3 * 5";
        QTest::newRow("**`a*`**") << "a*";
        QTest::newRow(R"(\*a\*)") << "*a*";
    }

    void removesOnlyMarkers() { QTEST(stripInlineMarkdown(QString::fromUtf8(QTest::currentDataTag())), "expected"); }
};

HALAB_TEST(InlineMarkdownTest, "inline_markdown")
#include "inline_markdown_test.moc"
