#include "exposition/escaping.h"
#include "exposition/negotiation.h"
#include "support/registry.h"

using namespace halab;
using exposition::EscapingScheme;

/// Tests the escaping of UTF-8 metric names for legacy clients. Expected values come from /federate of Prometheus
/// 3.5.3.
class EscapingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void escapesName_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("underscores");
        QTest::addColumn<QString>("dots");
        QTest::addColumn<QString>("values");
        QTest::newRow("plain") << "up_total:x"
                               << "up_total:x"
                               << "up_total:x"
                               << "up_total:x";
        QTest::newRow("a dot") << "a.b"
                               << "a_b"
                               << "a_dot_b"
                               << "U__a_2e_b";
        QTest::newRow("both") << "a_b.c"
                              << "a_b_c"
                              << "a__b_dot_c"
                              << "U__a__b_2e_c";
        QTest::newRow("a digit in front") << "1a"
                                          << "_a"
                                          << "__a"
                                          << "U___31_a";
        QTest::newRow("beyond ASCII") << "größe"
                                      << "gr__e"
                                      << "gr____e"
                                      << "U__gr_f6__df_e";
    }
    void escapesName()
    {
        QFETCH(QString, name);
        const auto escaped = [&](EscapingScheme escaping) {
            return QString::fromStdString(exposition::escapeName(name.toStdString(), escaping));
        };
        QTEST(escaped(EscapingScheme::Underscores), "underscores");
        QTEST(escaped(EscapingScheme::Dots), "dots");
        QTEST(escaped(EscapingScheme::Values), "values");
        QCOMPARE(escaped(EscapingScheme::AllowUtf8), name);
    }

    void negotiatesSchemeFromAcceptHeader_data()
    {
        QTest::addColumn<QString>("accept");
        QTest::addColumn<QString>("expectedScheme");
        QTest::newRow("nothing") << ""
                                 << "underscores";
        QTest::newRow("text") << "text/plain"
                              << "underscores";
        QTest::newRow("3.5")
            << "application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.6,application/"
               "openmetrics-text;version=0.0.1;q=0.5,text/plain;version=1.0.0;escaping=allow-utf-8;q=0.4,"
               "text/plain;version=0.0.4;q=0.3,*/*;q=0.2"
            << "allow-utf-8";
        QTest::newRow("the last before the text format") << "text/plain;version=1.0.0;escaping=dots;q=0.5,text/"
                                                            "plain;version=0.0.4;escaping=values;q=0.4"
                                                         << "values";
        QTest::newRow("of another type") << "text/html;escaping=dots"
                                         << "dots";
        QTest::newRow("unknown") << "text/plain;escaping=x"
                                 << "underscores";
    }
    void negotiatesSchemeFromAcceptHeader()
    {
        QFETCH(QString, accept);
        QFETCH(QString, expectedScheme);
        const auto escaping = exposition::negotiateEscaping(accept.toStdString());
        QCOMPARE(QString::fromUtf8(exposition::escapingSchemeName(escaping).data()), expectedScheme);
    }
};

HALAB_TEST(EscapingTest, "escaping")
#include "escaping_test.moc"
