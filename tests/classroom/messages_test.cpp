// Tests the classroom protocol: message serialization, limits on untrusted input, join codes and CSV escaping.

#include "base/json.h"
#include "classroom/code.h"
#include "classroom/messages.h"
#include "classroom/results.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::classroom;

class MessagesTest : public QObject {
    Q_OBJECT

    static Report sample()
    {
        Report report{.ticket = "t", .seen = 7, .progress = {}};
        report.progress = {.lab = "lose-one-prometheus",
            .step = 2,
            .steps = 4,
            .points = 70,
            .passed = 6,
            .hints = 1,
            .isWaiting = true,
            .answers = {{"why", {.value = "“it never got the alert”, <b>", .isRight = false, .wrong = 2}}}};
        return report;
    }

private Q_SLOTS:
    void everyMessageComesAsItWent()
    {
        const auto report = sample();
        const auto heard = reportFrom(toJson(report));
        QVERIFY(heard);
        QCOMPARE(heard->seen, report.seen);
        QVERIFY(heard->progress == report.progress);

        const Reply reply{
            .orders = {{.number = 3, .kind = Order::Kind::Task, .text = "a\nb", .task = {"x", "classroom", 2}}},
            .isFrozen = true};
        const auto told = replyFrom(toJson(reply));
        QVERIFY(told && told->isFrozen);
        QVERIFY(told->orders == reply.orders);

        const auto welcome = welcomeFrom(toJson(Welcome{.ticket = "t", .seat = 9, .task = {"x", "workshop", 0}}));
        QVERIFY(welcome);
        QCOMPARE(welcome->seat, 9);
        QVERIFY((welcome->task == Task{"x", "workshop", 0}));
    }

    void whatIsNoMessageIsRefused_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char* text : {"", "[]", "7", "{", "{\"name\":7}", "{\"name\":\"\"}", "{\"name\":\"  \"}"})
            QTest::newRow(text) << QByteArray(text);
        QTest::newRow("too long") << QByteArray("{\"name\":\"" + QByteArray(int(bodyBytesMax), 'x') + "\"}");
        QTest::newRow("too deep") << QByteArray(5000, '[');
    }

    void whatIsNoMessageIsRefused()
    {
        QFETCH(QByteArray, text);
        QVERIFY(!joiningFrom(text.toStdString()));
    }

    void everythingHasABound()
    {
        auto report = sample();
        report.progress.step = 5000;
        report.progress.steps = 9999;
        report.progress.points = -3;
        report.progress.lab = std::string(500, 'x');
        for (int i = 0; i < 90; ++i)
            report.progress.answers["q" + std::to_string(i)] = {.value = std::string(100, 'y')};
        const auto heard = reportFrom(toJson(report));
        QVERIFY(heard);
        const auto& progress = heard->progress;
        QCOMPARE(progress.steps, stepsMax);
        QCOMPARE(progress.step, stepsMax);
        QCOMPARE(progress.points, 0);
        QCOMPARE(progress.lab.size(), idBytesMax);
        QCOMPARE(progress.answers.size(), answersMax);
        QVERIFY(reportFrom(R"({"ticket":7,"seen":1e300,"progress":{"step":"x","answers":[1]}})"));
    }

    void aPictureComesAsItWent()
    {
        auto report = sample();
        report.picture = Picture{.seconds = 113,
            .isPaused = true,
            .said = "The rule holds.",
            .nodes = {{.name = "alertmanager-1",
                          .kind = "alertmanager",
                          .state = "running",
                          .about = "ready",
                          .badge = "sent 1",
                          .badgeKind = "notification",
                          .position = 0},
                {.name = "<b>webhook</b>", .kind = "receiver", .state = "stopped"}},
            .links = {{.from = 0, .to = 1, .layer = "notification", .isCut = true, .fault = "cut by you, 00:24"}},
            .checks = {{.title = "Alert firing", .verdict = "pass", .text = "after 99 s"}}};
        const auto heard = reportFrom(toJson(report));
        QVERIFY(heard && heard->picture);
        QVERIFY(*heard->picture == *report.picture);
        QVERIFY2(!reportFrom(toJson(sample()))->picture, "nobody has asked for it");
    }

    void aPictureHasBounds()
    {
        Picture large{.said = std::string(5000, 'x')};
        for (int i = 0; i < 500; ++i) {
            large.nodes.push_back({.name = std::string(300, 'n'), .kind = "target", .state = "running"});
            large.links.push_back({.from = i, .to = 0, .layer = "scrape"});
            large.checks.push_back({.title = std::string(900, 't'), .verdict = "pass"});
        }
        auto report = sample();
        report.picture = large;
        const auto text = toJson(report);
        QVERIFY2(text.size() < bodyBytesMax, "who sends keeps to the bounds, too");
        const auto heard = reportFrom(text);
        QVERIFY(heard && heard->picture);
        QCOMPARE(heard->picture->nodes.size(), pictureNodesMax);
        QCOMPARE(heard->picture->nodes[0].name.size(), pictureNameBytesMax);
        QCOMPARE(heard->picture->links.size(), pictureNodesMax); // links to dropped nodes are removed
        QCOMPARE(heard->picture->checks.size(), pictureChecksMax);
        const auto strange = reportFrom(
            R"({"ticket":"t","picture":{"seconds":-1e300,"nodes":[7,{"name":[]}],"links":[{"from":0,"to":9},{"from":-1}]}})");
        QVERIFY(strange && strange->picture);
        QCOMPARE(strange->picture->seconds, 0);
        QVERIFY(strange->picture->links.empty());
    }

    /// Messages from versions that cannot watch a student's lab remain compatible.
    void olderProgramsTakePart()
    {
        const auto report = reportFrom(R"({"ticket":"t","seen":3,"progress":{"lab":"x","step":1,"steps":4}})");
        QVERIFY(report && !report->picture);
        QCOMPARE(report->progress.step, 1);
        const auto reply = replyFrom(R"({"frozen":true,"orders":[]})");
        QVERIFY(reply && reply->isFrozen && !reply->isWatched);
    }

    /// Truncation never splits a UTF-8 character, and single-line texts lose their line breaks.
    void textsAreCutBetweenLetters()
    {
        QCOMPARE(bounded("Zoë\n", 3), std::string("Zo"));
        QCOMPARE(bounded("  a\tb\r\n", 80), std::string("a b"));
        QCOMPARE(bounded("\xff", 80), std::string("\xEF\xBF\xBD"));
        QCOMPARE(boundedText("a\nb", 80), std::string("a\nb"));
    }

    void theCodeOnTheWall_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<int>("letters");
        QTest::newRow("usual port") << "192.168.178.23:7410" << 9;
        QTest::newRow("loopback") << "127.0.0.1:7410" << 9;
        QTest::newRow("other port") << "10.0.0.5:18080" << 14;
        QTest::newRow("largest") << "255.255.255.255:65535" << 14;
    }

    void theCodeOnTheWall()
    {
        QFETCH(QString, address);
        QFETCH(int, letters);
        const auto code = codeOf(*SocketAddress::parse(address.toStdString()));
        QCOMPARE(int(code.size()), letters);
        auto typed = QString::fromStdString(code).toLower().replace(u'1', u'l').replace(u'0', u'o');
        for (const auto& text : {typed, typed.remove(u'-')}) {
            const auto place = placeOf(text.toStdString());
            QVERIFY2(place, code.c_str());
            QCOMPARE(QString::fromStdString(place->toString()), address);
        }
    }

    /// At most 1 in 50 single-character typos may be accepted as another address.
    void aSlipIsNoticed()
    {
        const auto code = codeOf(*SocketAddress::parse("192.168.178.23:7410"));
        int slips = 0, unnoticed = 0;
        for (std::size_t at = 0; at < code.size(); ++at)
            for (const char other : std::string("0123456789ABCDEFGHJKMNPQRSTVWXYZ")) {
                auto typed = code;
                if (typed[at] == '-' || typed[at] == other)
                    continue;
                typed[at] = other;
                ++slips;
                unnoticed += int(placeOf(typed).has_value());
            }
        QVERIFY2(unnoticed * 50 <= slips, qPrintable(QString::number(unnoticed)));
    }

    void whereAClassIs_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("place"); // empty if rejected
        const auto row = [](const char* typed, const char* place) { QTest::newRow(typed) << typed << place; };
        row("10.0.0.5", "10.0.0.5:7410");
        row(" http://10.0.0.5:8000/ ", "10.0.0.5:8000");
        row("[::1]:8000", "[::1]:8000");
        row("::1", "[::1]:7410");
        row("room-5", "room-5:7410");
        row("teachers", "teachers:7410"); // eight characters, but not a join code
        row("room.example:80", "room.example:80");
        row("", "");
        row("a b", "");
        row("user@host", "");
        row("host:0", "");
        row("host:x", "");
        row("host/path", "");
    }

    void whereAClassIs()
    {
        QFETCH(QString, typed);
        QFETCH(QString, place);
        const auto found = placeOf(typed.toStdString());
        QCOMPARE(found ? QString::fromStdString(found->toString()) : QString(), place);
    }

    void noCellIsRun_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("cell");
        const auto row = [](const char* text, const char* cell) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(cell);
        };
        row("Anna", "Anna");
        row("O'Neil", "O'Neil");
        row("=1+1", "'=1+1");
        row(" =1+1", "' =1+1");
        row("+49", "'+49");
        row("-1", "'-1");
        row("@SUM(A1)", "'@SUM(A1)");
        row("＝1", "'＝1");
        row("=HYPERLINK(\"x\",\"y\")", "\"'=HYPERLINK(\"\"x\"\",\"\"y\"\")\"");
        row("a,b", "\"a,b\"");
        row("a;b", "\"a;b\"");
    }

    void noCellIsRun()
    {
        QFETCH(QString, text);
        QFETCH(QString, cell);
        QCOMPARE(QString::fromStdString(cellOf(text.toStdString())), cell);
    }
};

HALAB_TEST(MessagesTest, "messages")
#include "messages_test.moc"
