#include "base/display_escape.h"
#include "base/html.h"
#include "base/json.h"
#include "support/registry.h"

using namespace halab;

/// Tests escaping text for display: control and invisible characters are escaped, and printable text is unchanged.
class VisibleTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void escapesControlCharactersInLine_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("expectedText");
        const auto row = [](const char* name, const QByteArray& text, const QByteArray& shown) {
            QTest::newRow(name) << text << shown;
        };
        row("plain", "up == 0, 100 %", "up == 0, 100 %");
        row("a title for the terminal", "x\x1b]0;new\x07", "x\\x1b]0;new\\x07");
        row("a new line", "a\n  ✔ passed", "a\\n  ✔ passed");
        row("back to the line's begin", "a\rb\tc", "a\\x0db\\tc");
        row("nothing", QByteArray("a\0b", 3), "a\\x00b");
        row("escape of one character",
            "a\xc2\x9b"
            "31m",
            "a\\u009b31m");
        row("the other direction", "user\u202etxt.exe\u202c", "user\\u202etxt.exe\\u202c");
        row("isolates", "\u2066a\u2069", "\\u2066a\\u2069");
        row("separators", "a\u2028b\u2029c", "a\\u2028b\\u2029c");
        row("no width", "In\u200bstance\ufeff", "In\\u200bstance\\ufeff");
        row("hidden words", "a\U000e0041", "a\\udb40\\udc41");
        row("lone bytes", "a\xff\xc3", "a\\xff\\xc3");
        row("overlong", "\xc0\x80", "\\xc0\\x80");
        row("scripts stay", "Überlast 高負荷 מערכת نظام Ελλάδα", "Überlast 高負荷 מערכת نظام Ελλάδα");
        row("joiners between letters stay", "می‌خواهم 👩‍💻", "می‌خواهم 👩‍💻");
        row("joiners in plain letters", "Inst\u200dance", "Inst\\u200dance");
        row("spelled out already", "\\x1b", "\\x1b");
    }
    void escapesControlCharactersInLine()
    {
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, expectedText);
        const auto once = escapeLineForDisplay(text.toStdString());
        QCOMPARE(QByteArray::fromStdString(once), expectedText);
        QCOMPARE(QByteArray::fromStdString(escapeLineForDisplay(once)), expectedText);
    }

    void multilineTextKeepsNewlinesAndTabs()
    {
        QCOMPARE(QByteArray::fromStdString(escapeForDisplay("a\n\tb\r\nc\rd\x1b")), QByteArray("a\n\tb\nc\\x0dd\\x1b"));
    }

    void escapedJsonRoundTrips()
    {
        const std::string text = "del \x7f csi \u009b rtl \u202e ltr \u202c tag \U000e0041";
        json::Writer writer;
        writer.beginObject().field("msg", std::string_view(text)).endObject();
        const auto parsed = json::parse(escapeForDisplay(writer.take()));
        QVERIFY2(parsed.has_value(), parsed ? "" : parsed.error().message.c_str());
        QCOMPARE(QByteArray::fromStdString((*parsed)["msg"].text()), QByteArray::fromStdString(text));
    }

    void escapesMarkupAndControlsForXml()
    {
        QCOMPARE(QByteArray::fromStdString(escapeXml("<a href='x'>\"&\"\n\x1b[31m\xff")),
            QByteArray("&lt;a href=&#39;x&#39;&gt;&#34;&amp;&#34;&#10;\\x1b[31m\\xff"));
    }
};

HALAB_TEST(VisibleTest, "visible")
#include "visible_test.moc"
