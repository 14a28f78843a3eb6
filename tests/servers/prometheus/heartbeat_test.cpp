// Tests that only an expression which fires in a healthy system, and keeps firing, counts as a heartbeat.

#include "prometheus/rules/heartbeat.h"
#include "promql/engine.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;

class HeartbeatTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void evaluatesExpression_data()
    {
        QTest::addColumn<bool>("isHeartbeat");
        for (const char* expression :
            {"vector(1)", "vector(0)", "(vector(1) > 0)", "vector(time())", "hour() >= 0", "vector(time()) > 0",
                "absent(vector(1) > 2)", "up == 1", "sum(up{job=\"shop\"}) > 0", "up offset 30m == 1",
                "sum_over_time(up[30m]) > 20", "up{job=\"other\"} == 0 or up{job=~\"s.*\"} == 1"})
            QTest::newRow(expression) << true;
        for (const char* expression : {"vector(1) > 2", "vector(time()) > 4000000000", "vector(time()) < 4000000000",
                 "hour() < 23", "day_of_week() != 0", "month() != 2 or day_of_month() != 29", "up == 0", "up",
                 "up{job=\"other\"} == 1", "absent(up{job=\"other\"})", "absent(database_heartbeat)",
                 "time() - database_heartbeat > 60", "database_heartbeat == 0 or vector(1) > 2"})
            QTest::newRow(expression) << false;
    }
    void evaluatesExpression()
    {
        const auto expression = promql::parseOfAnyRelease(QTest::currentDataTag());
        QVERIFY(expression);
        const auto targets = [] {
            model::Labels labels;
            labels.set("job", "shop");
            return std::vector{labels};
        };
        QTEST(prometheus::isHeartbeat(expression.get(), targets), "isHeartbeat");
    }
};

HALAB_TEST(HeartbeatTest, "heartbeat")
#include "heartbeat_test.moc"
