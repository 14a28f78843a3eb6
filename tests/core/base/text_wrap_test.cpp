#include "base/text_wrap.h"
#include "support/registry.h"

#include <clocale>

using namespace halab;

class TextWrapTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void measuresColumnsInTheCLocale_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("columns");
        QTest::newRow("ASCII") << "page" << 4;
        QTest::newRow("quotation marks") << "“a”" << 3;
        QTest::newRow("Chinese") << "監視" << 4;
        QTest::newRow("emoji") << "✅🔥" << 4;
        QTest::newRow("combining accent") << "e\u0301" << 1;
        QTest::newRow("zero-width space") << "a\u200bb" << 2;
        QTest::newRow("unassigned") << "\U00050000" << 1;
        QTest::newRow("colour") << "\033[1ma\033[0m" << 1;
    }
    static void measuresColumnsInTheCLocale()
    {
        QFETCH(const QString, text);
        const std::string usersLocale = std::setlocale(LC_CTYPE, nullptr);
        std::setlocale(LC_CTYPE, "C");
        const int columns = displayWidth(text.toStdString());
        std::setlocale(LC_CTYPE, usersLocale.c_str());
        QTEST(columns, "columns");
    }

    static void wrapsParagraphAfterPrefix_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("wrapped");
        const QString word(int(wrapColumnsMax) - 7, u'x'), url(200, u'u');
        QTest::newRow("empty") << QString() << QString();
        QTest::newRow("line break") << "a\nb\n" << QString("Why: a b\n");
        QTest::newRow("fits exactly") << word + " a"
                                      << "Why: " + word + " a\n";
        QTest::newRow("counts columns, not bytes") << word + " ä"
                                                   << "Why: " + word + " ä\n";
        QTest::newRow("one too long") << word + " ab"
                                      << "Why: " + word + "\n     ab\n";
        QTest::newRow("long words stay whole") << url + " a " + url << "Why: " + url + "\n     a\n     " + url + "\n";
    }
    static void wrapsParagraphAfterPrefix()
    {
        QFETCH(const QString, text);
        QTEST(QString::fromStdString(wrapWithPrefix("Why: ", text.toStdString())), "wrapped");
    }
};

HALAB_TEST(TextWrapTest, "text_wrap")
#include "text_wrap_test.moc"
