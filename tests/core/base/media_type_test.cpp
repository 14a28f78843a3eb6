#include "base/media_type.h"
#include "support/registry.h"

using namespace halab;

/// What a Content-Type says, and what is wrong with it, as Go's mime package has it.
class MediaTypeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reads_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("read");
        const std::vector<std::pair<const char*, const char*>> rows{{"text/plain", "text/plain"},
            {" Text/PLAIN ; Charset=UTF-8", "text/plain charset=UTF-8"}, {"a/b;c=\"d \\\" e\";f=g;", "a/b c=d \" e f=g"},
            {"a/b; p=\"C:\\dir\"", "a/b p=C:\\dir"}, {"form", "form"}, {"", "! mime: no media type"}, {"\"a\"/b", "! mime: no media type"},
            {"a b/c", "! mime: expected slash after first token"}, {"a/", "! mime: expected token after slash"},
            {"a/b, c/d", "! mime: unexpected content after media subtype"}, {"a/b; c=d; c=d", "! mime: duplicate parameter name"},
            {"a/b; c", "a/b! mime: invalid media parameter"}, {"a/b; c=", "a/b! mime: invalid media parameter"},
            {"a/b; c=\"d", "a/b! mime: invalid media parameter"}, {"a/b;;c=d", "a/b! mime: invalid media parameter"},
            {"a/b; c=d e=f", "a/b! mime: invalid media parameter"}};
        for (const auto& [text, read] : rows)
            QTest::newRow(text) << QString(text) << QString(read);
    }
    void reads()
    {
        QFETCH(QString, text);
        QFETCH(QString, read);
        const MediaType media = parseMediaType(text.toStdString());
        std::string got = media.type + (media.fault.empty() ? "" : "! " + media.fault);
        for (const auto& [name, value] : media.parameters)
            got += " " + name + "=" + value;
        QCOMPARE(QString::fromStdString(got), read);
    }
};

HALAB_TEST(MediaTypeTest, "media_type")
#include "media_type_test.moc"
