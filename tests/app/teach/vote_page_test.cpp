// Tests the voting page in Chromium at the size of a phone, and the QR codes that lead to it. It needs no web app.

#include "app/teach/voting_room.h"
#include "classroom/classroom.h"
#include "common/plain_text.h"
#include "gui/kit/widgets/qr_code.h"
#include "gui/teach/classroom/seats/wall_view.h"
#include "oracle/browser.h"
#include "support/real_time.h"
#include "support/voting_phone.h"

using namespace halab;
using namespace halab::app;

class VotePageTest : public QObject {
    Q_OBJECT

    static QString readQrCode(QWidget& widget)
    {
        const QTemporaryDir folder;
        test::writeFile(folder.filePath("screen.png"), test::quickPng(widget.grab().toImage()));
        const auto result = test::run(
            test::findInstalledProgram("zbarimg"), {"--quiet", "--raw", "--nodbus", folder.filePath("screen.png")});
        return QString::fromUtf8(result.out).trimmed();
    }
    static bool shows(test::Browser& phone, const QString& selector, const QString& text)
    {
        return phone.becomes("document.querySelector(" + test::Browser::quoted(selector) + ")?.textContent.includes(" +
            test::Browser::quoted(text) + ")");
    }
    static bool reload(test::Browser& phone)
    {
        phone.evaluate("window.isOldPage = true");
        phone.call("Page.reload", {});
        return phone.becomes("!window.isOldPage");
    }
    static void savePhoneScreenshot(test::Browser& phone, const QString& name)
    {
        test::writeFile(
            qEnvironmentVariable("HALAB_SCREENSHOTS", "screenshots") + '/' + name + ".png", phone.screenshot());
    }

private Q_SLOTS:
    static void initTestCase()
    {
        if (test::installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        test::LabWindow::useOwnSettings();
    }

    static void phoneVotesReloadsAndSeesNextQuestion()
    {
        test::VotingRoom room("9");
        QVERIFY(room.letAudienceIn());
        test::Browser phone(room.host().url());
        QVERIFY2(phone.isReady(), phone.log().constData());
        phone.setWindow(390, 844, false);
        const auto showsCaption = [&] { return shows(phone, "h1", labTextAsLine(room.frame().scene.caption)); };
        QVERIFY(showsCaption());
        QVERIFY(room.advanceToVote() && showsCaption() && phone.click("#number"));
        phone.type("2");
        QVERIFY(phone.click("#send") && shows(phone, "#status", "Your vote is in"));
        QVERIFY(reload(phone) && phone.becomes("document.getElementById('number')?.value === '2'"));
        QVERIFY(test::waitFor([&] { return room.status() == "1 of 1 have voted."; }));
        test::saveScreenshot(room.projector(), "vote-number");
        QVERIFY(room.advance() && shows(phone, "#status", "closed"));
        QCOMPARE(room.frame().votes, (QMap<QString, int>{{"2", 1}}));

        const auto offersChoices = [&] {
            return room.presenter().isVoteOpen() && !room.frame().scene.question.isNumber;
        };
        QVERIFY(room.advanceUntil(offersChoices) && showsCaption());
        const auto choice = room.frame().scene.question.choices.at(1);
        QVERIFY(phone.click("#choices button:nth-child(2)") && shows(phone, "#status", "Your vote is in"));
        QVERIFY(reload(phone) && shows(phone, "[aria-pressed=true]", choice.text.c_str()));
        QVERIFY(phone.evaluate("document.documentElement.scrollWidth <= innerWidth").toBool());
        auto& audience = room.host().roster().audience();
        for (int i = 0; i < 28; ++i)
            audience.cast(std::to_string(i), {audience.openQuestion()->key(), i < 3 ? "0" : i < 19 ? "1" : "2"});
        QVERIFY(test::waitFor([&] { return room.status() == "29 of 29 have voted."; }));
        test::saveScreenshot(room.projector(), "vote-open");
        savePhoneScreenshot(phone, "vote-phone");
        QVERIFY(room.advance());
        QCOMPARE(room.frame().votes.value(choice.id.c_str()), 17);
        test::saveScreenshot(room.projector(), "vote-spread");
    }

    static void worksByKeyboardAndOfflineAndKeepsTextAsText()
    {
        const auto machine = makeMachineHost();
        const auto server = classroom::Classroom::open(machine->host(), {IpAddress::v4(127, 0, 0, 1), 0}, {}).value();
        const auto& audience = server->roster().audience();
        const std::string markup = "<img src=x onerror=alert(1)> &amp;";
        auto screen = test::sampleVote();
        screen.title = screen.lead = screen.caption = screen.question->choices[0].text = markup;
        server->roster().showToAudience(screen);
        test::Browser phone("http://" + QString::fromStdString(server->address().toString()));
        QVERIFY2(phone.isReady(), phone.log().constData());
        for (const char* selector : {"#title", "#lead", "h1", "button"})
            QVERIFY2(shows(phone, selector, markup.c_str()), selector);
        QStringList accessible;
        for (const auto& node : phone.call("Accessibility.getFullAXTree", {})["nodes"].toArray())
            accessible << node[u"role"][u"value"].toString() + ' ' + node[u"name"][u"value"].toString();
        for (const auto& expected :
            {"heading " + markup, "group " + markup, std::string("button One"), std::string("status ")})
            QVERIFY2(accessible.contains(expected.c_str()), expected.c_str());

        const auto setOffline = [&](bool isOffline) {
            phone.call("Network.emulateNetworkConditions",
                {{"offline", isOffline}, {"latency", 0}, {"downloadThroughput", -1}, {"uploadThroughput", -1}});
        };
        phone.call("Network.enable", {});
        setOffline(true);
        QVERIFY(shows(phone, "#status", "No connection"));
        phone.press("Tab", 9);
        phone.press("Tab", 9);
        phone.press("Enter", 13);
        QVERIFY(shows(phone, "[aria-pressed=true]", "One") && !audience.hasVotes());
        setOffline(false);
        QVERIFY(test::waitFor([&] { return audience.shownPoll()->tally()["right"] == 1; }));

        screen.question = {.lab = "x", .id = "when", .unit = "s"};
        server->roster().showToAudience(screen);
        QVERIFY(phone.becomes("!document.getElementById('form').hidden") && phone.click("#number"));
        phone.type("2,5");
        phone.press("Enter", 13);
        QVERIFY(test::waitFor([&] { return audience.shownPoll()->tally()["2.5"] == 1; }));
    }

    static void qrCodesHoldTheAddress()
    {
        QrCodeView probe;
        probe.setText("probe");
        if (test::findInstalledProgram("zbarimg").isEmpty() || !probe.hasCode())
            QSKIP("zbarimg or the library qrcodegencpp is not installed");
        test::VotingRoom room("hour");
        QVERIFY(room.letAudienceIn());
        const auto url = room.host().url();
        QCOMPARE(readQrCode(room.projector()), url);
        QVERIFY(room.advanceUntil([&] { return !room.frame().assignment.labFolder.empty(); }));
        QCOMPARE(readQrCode(room.projector()), url);
        QVERIFY(room.advanceToVote());
        QCOMPARE(readQrCode(room.projector()), url);
        room.host().roster().audience().cast("phone", {room.host().roster().audience().openQuestion()->key(), "0"});
        QVERIFY(room.advance() && !room.frame().votes.isEmpty());
        QCOMPARE(readQrCode(room.projector()), url);
        WallView wall(room.host());
        wall.resize(1280, 720);
        wall.show();
        test::saveScreenshot(wall, "vote-wall");
        QCOMPARE(readQrCode(wall), url);
    }
};

HALAB_REAL_TIME_TEST(VotePageTest, "vote_page")
#include "vote_page_test.moc"
