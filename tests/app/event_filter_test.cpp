// The event table's filter: words that must all hold.

#include "gui/views/events/event_filter.h"

#include "app/sample_snapshot.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::app;

class EventFilterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void accepts_data()
    {
        QTest::addColumn<QString>("filter");
        QTest::addColumn<bool>("accepted");
        QTest::newRow("empty takes all") << "" << true;
        QTest::newRow("beginning of the kind") << "kind:silence" << true;
        QTest::newRow("one of several kinds") << "kind:alert,silence" << true;
        QTest::newRow("another kind") << "kind:alert" << false;
        QTest::newRow("node") << "node:alertmanager-2" << true;
        QTest::newRow("beginning of the node") << "node:alert" << true;
        QTest::newRow("another node") << "node:prom" << false;
        QTest::newRow("word of the text") << "instancedown" << true;
        QTest::newRow("all must hold") << "kind:silence node:prom" << false;
        QTest::newRow("two words") << "InstanceDown student" << true;
        QTest::newRow("a word that is not there") << "kind:silence lemon" << false;
    }

    void accepts()
    {
        QFETCH(QString, filter);
        QFETCH(bool, accepted);
        EventFilter model;
        model.setText("kind:old node:old old typo:old"); // no term of an earlier filter may remain
        model.setText(filter);
        const auto event = test::sampleEvent("alertmanager-2", kind::silenceCreated,
            {{"matchers", std::string(R"({alertname="InstanceDown"})")}, {"created_by", std::string("student")}});
        QCOMPARE(model.accepts(event), accepted);
    }

    void unknownFields_data()
    {
        QTest::addColumn<QString>("filter");
        QTest::addColumn<QString>("field");
        QTest::newRow("none") << "kind:silence node:a word" << "";
        QTest::newRow("mistyped") << "word knd:silence" << "knd:";
        QTest::newRow("with nothing behind it") << "foo bar:" << "bar:";
        QTest::newRow("the first") << "a:1 b:2" << "a:";
        QTest::newRow("an address") << "127.0.0.1:9093" << "";
        QTest::newRow("a URL") << "http://webhook:8080/" << "";
    }

    void unknownFields()
    {
        QFETCH(QString, filter);
        QFETCH(QString, field);
        EventFilter model;
        model.setText("kind:old node:old old typo:old"); // no term of an earlier filter may remain
        model.setText(filter);
        QCOMPARE(model.unknownField(), field);
    }
};

HALAB_TEST(EventFilterTest, "event_filter")
#include "event_filter_test.moc"
