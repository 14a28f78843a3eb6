#include "base/text.h"
#include "support/registry.h"

#include <QtTest>

#include <set>

using namespace halab;

class TextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void trims()
    {
        QCOMPARE(trimmed(" \ta b\t "), std::string_view("a b"));
        QCOMPARE(trimmed("\n a \r", lineSpace), std::string_view("\n a"));
        QCOMPARE(trimmed(" \t "), std::string_view());
        QCOMPARE(trimSpace("\v\f a\r\n"), std::string("a"));
    }

    void joins()
    {
        struct Named {
            std::string name;
        };
        QCOMPARE(joined(std::vector<std::string>{"", "b"}), std::string(", b"));
        QCOMPARE(joined(std::set<std::string_view>{"b", "a"}, "|"), std::string("a|b"));
        QCOMPARE(joined(std::vector<Named>{{"x"}, {"y"}}, " ", &Named::name), std::string("x y"));
        QCOMPARE(joined(std::vector<std::string>()), std::string());
    }

    void splits()
    {
        QCOMPARE(splitAt("a..b.", '.'), (std::vector<std::string>{"a", "", "b", ""}));
        QCOMPARE(splitAt("", '.'), std::vector<std::string>{""});
    }

    void replaces()
    {
        std::string text = "a-a-";
        replaceAll(text, "a", "aa"); // the replacement is not searched again
        QCOMPARE(text, std::string("aa-aa-"));
        replaceAll(text, "", "x");
        QCOMPARE(text, std::string("aa-aa-"));
    }

    void splitsPathIntoFolderAndName_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("folder");
        QTest::addColumn<QString>("name");
        QTest::newRow("below") << "a/b/c.yml"
                               << "a/b"
                               << "c.yml";
        QTest::newRow("at the root") << "/c.yml"
                                     << "/"
                                     << "c.yml";
        QTest::newRow("alone") << "c.yml"
                               << ""
                               << "c.yml";
    }
    void splitsPathIntoFolderAndName()
    {
        QFETCH(const QString, path);
        QTEST(QString::fromStdString(folderOf(path.toStdString())), "folder");
        const auto fullPath = path.toStdString();
        QTEST(QString::fromStdString(std::string(fileNameOf(fullPath))), "name");
    }
};

HALAB_TEST(TextTest, "text")

#include "text_test.moc"
