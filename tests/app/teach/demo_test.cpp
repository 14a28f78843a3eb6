// Tests the scenes of the course's demos, as the slides and the terminal show them, and after a presenter's own faults.
// HALAB_SEEDS=3 improvises in every lab with three seeds, from HALAB_SEED on.

#include "app/lab_window.h"
#include "app/painted_texts.h"
#include "app/picture/caption_claims.h"
#include "cli/demo_printer.h"
#include "common/demo/scene_card.h"
#include "gui/teach/present/lesson_notes.h"
#include "gui/teach/present/scene_view.h"
#include "gui/teach/present/slides.h"
#include "lab/runner/runner.h"
#include "oracle/processes.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"
#include "support/small_lab.h"
#include "support/sweep.h"
#include "support/teachers_lab.h"

#include <QDir>

#include <random>

using namespace halab;
using namespace halab::app;

class DemoTest : public QObject {
    Q_OBJECT

    using Kind = lab::Scene::Kind;

    static lab::SessionOptions optionsFor(const QString& folder)
    {
        const bool isOfCourse = folder.startsWith(test::LabWindow::labs());
        return {.labFolder = folder.toStdString(), .runtime = "simulated", .timing = isOfCourse ? "classroom" : ""};
    }
    static QString folderOf(const QString& name) { return test::LabWindow::labs() + u'/' + name; }
    static QStringList labNames() { return halab::test::guidedLabs(); }

    static Result<QList<SceneFrame>> recordFrames(const QString& folder, lab::LabPart part = lab::LabPart::Long)
    {
        auto options = optionsFor(folder);
        options.part = part;
        SlideRecorder recorder;
        HALAB_TRY(recorder.open(options));
        while (recorder.advance()) { }
        if (const auto missed = recorder.findMissedScenes(); !missed.empty() && recorder.frames())
            return fail(ErrorKind::NotFound, missed.front());
        return recorder.frames();
    }

    /// Returns the first sentence of `text` that gives an order or has an unfilled placeholder, or an empty string.
    static QString findOrder(const QString& text)
    {
        static const QRegularExpression order(
            "(^|[.!?] |^\\d\\d:\\d\\d +|^ +)(Click|Press|Watch|Look|Open|Stop|Start|Kill|Pause|Resume|Create|Choose|"
            "Select|Leave|Try|Restore|Restart|Let|Find|Read|Compare|Wait|Type|Enter|Use|To (?!its )\\w+ [^,]+, (?!we "
            ")[a-z]+) "
            ".*|.*[…{]\\{.*|.* ….*");
        return order.match(text).captured();
    }

    /// Returns what is too small, cut or overlapping in `view`.
    static QStringList findUnreadableTexts(SceneView& view, bool mustBeLarge)
    {
        test::TextRecordingDevice recorder(view);
        view.render(&recorder);
        QStringList problems;
        for (const auto& painted : recorder.texts()) {
            const auto core = painted.bounds.adjusted(2, painted.fontPixels / 4, -2, -painted.fontPixels / 4);
            if (mustBeLarge && painted.fontPixels < 23.95)
                problems << QString("“%1” has %2 pixels").arg(painted.text).arg(painted.fontPixels);
            if (!painted.clipRect.contains(core) || !QRectF(view.rect()).contains(core) || painted.text.contains(u'…'))
                problems << QString("“%1” is cut").arg(painted.text);
        }
        if (recorder.texts().size() < 3)
            problems << "nothing is painted";
        return problems;
    }

    /// Presents a lab without a window, as the Presenter does.
    struct Stage : lab::LessonController::Listener {
        lab::LessonController controller{*this};
        std::uint64_t lastNumber = 0;

        explicit Stage(const QString& folder)
        {
            controller.setPresenting(true);
            controller.open(optionsFor(folder));
        }
        void onRunOpening() override { lastNumber = 0; }
        lab::Session& session() const { return *controller.run(); }
        Duration clock() const { return session().world().now() - session().startedAt(); }

        /// Returns the latest of the scenes that have been added since the previous call, if any.
        std::optional<lab::Scene> takeScene()
        {
            const auto scenes = controller.snapshot().scenes;
            if (scenes->empty() || std::exchange(lastNumber, scenes->back().number) == scenes->back().number)
                return std::nullopt;
            return scenes->back();
        }
        std::optional<lab::Scene> advance()
        {
            constexpr int silentPausesMax = 20;
            auto scene = takeScene();
            for (int i = 0; i < silentPausesMax && !scene; ++i) {
                session().run(1, lab::RunUntil::Scene);
                controller.continueDemo();
                controller.processRequests();
                auto& world = session().world();
                world.runUntil([&] { return world.speed() <= 0; }, std::chrono::minutes{30});
                scene = takeScene();
            }
            return scene;
        }
        /// Does something random to a node or a link.
        bool improvise(std::mt19937_64& random) const
        {
            constexpr auto faults = std::to_array<const char*>({"stop", "kill", "pause", "restart", "partition"});
            const auto& nodes = session().exercise().nodes;
            lab::LabCommand command{.fault = faults.at(random() % faults.size()),
                .node = nodes[random() % nodes.size()].name,
                .otherNode = {}};
            if (command.fault == "partition")
                command.otherNode = nodes[random() % nodes.size()].name;
            return session().perform(command, lab::Actor::Student).has_value();
        }
    };

private Q_SLOTS:
    void initTestCase()
    {
        test::shareDrillRuns();
        test::LabWindow::useOwnSettings();
        Theme::instance().apply(Theme::Mode::Projector);
    }

    void scenesSuitAnAudience_data()
    {
        QTest::addColumn<test::LabVersion>("version");
        for (const auto& version : test::sweptVersions())
            if (version.part != lab::LabPart::Goal) // it has no demo of its own
                QTest::newRow(version.rowName().constData()) << version;
    }

    void scenesSuitAnAudience()
    {
        constexpr qsizetype scenesMax = 26;
        constexpr std::size_t largeNodesMax = 6;
        QFETCH(const test::LabVersion, version);
        const auto frames = recordFrames(version.folder(), version.part);
        QVERIFY2(frames.has_value(), frames ? "" : frames.error().message.c_str());
        QVERIFY(frames->size() <= scenesMax);
        QCOMPARE(frames->first().scene.kind, Kind::Opening);
        QCOMPARE(frames->last().scene.kind, Kind::Summary);
        QFile notes(version.folder() + "/notes.md"); // has the notes of all versions
        auto unusedNotes = version.part == lab::LabPart::Long && notes.open(QIODevice::ReadOnly)
            ? LessonNotes::parseMarkdown(QString::fromUtf8(notes.readAll()))
            : LessonNotes::Sections();
        SceneView view;
        view.resize(SceneView::referenceSize);
        view.show();
        const bool hasStoryboard = frames->first().scene.subject == lab::SceneSubject::Title;
        const bool isChallenge = frames->first().snapshot->guide.steps.front().moves.has_value();
        QStringList problems;
        for (qsizetype i = 0; i < frames->size(); ++i) {
            const auto& frame = frames->at(i);
            view.showFrame(frame);
            auto found = findUnreadableTexts(
                view, hasStoryboard || (frame.snapshot->nodes.size() <= largeNodesMax && !isChallenge));
            const bool isOfGoal = // like a challenge, a goal has no storyboard
                frame.scene.step >= 0 && frame.snapshot->guide.steps.at(std::size_t(frame.scene.step)).moves;
            if (hasStoryboard && !isOfGoal && frame.scene.notes.empty())
                found << "it has no notes";
            for (const auto& text : {frame.scene.lead, frame.scene.caption})
                if (text != frame.snapshot->guide.title) // a title may be an imperative
                    found << findOrder(QString::fromStdString(text));
            found.removeAll(QString());
            if (!found.isEmpty())
                problems << QString("scene %1: %2").arg(i + 1).arg(found.mid(0, 3).join("; "));
            if (frame.scene.subject == lab::SceneSubject::Chart)
                QVERIFY2(frame.chart.body.contains("values"), frame.chart.body.constData());
            for (const auto& key : frame.scene.noteKeys)
                unusedNotes.removeIf([&](const auto& note) { return note.key.toStdString() == key; });
        }
        for (const auto& note : std::as_const(unusedNotes))
            problems << "no scene has the notes " + note.title;
        QVERIFY2(problems.isEmpty(), qPrintable('\n' + problems.join('\n')));
    }

    void firstDemoShowsASilencedAlert()
    {
        const auto frames = recordFrames(folderOf("silence-sync")).value();
        const auto isSilenced = [](const SceneFrame& frame) {
            return frame.scene.event.reason == "silenced" &&
                sceneCardOf(frame.snapshot->nodes.front(), frame.state).state.text == "silenced";
        };
        QVERIFY(std::ranges::any_of(frames, isSilenced));
    }

    void labWithoutDemoKeysHasScenes()
    {
        const QTemporaryDir questions, actions;
        QVERIFY(test::writeTeachersLab(questions.path()) && test::writeSmallLab(actions.path()));
        const auto captionsOf = [](const QString& folder) {
            QStringList out;
            for (const auto& frame : recordFrames(folder).value_or(QList<SceneFrame>()))
                out << QString::fromStdString(frame.scene.caption);
            return out.join('|');
        };
        QCOMPARE(captionsOf(questions.path()),
            "Our pager|Who is paged?|Who is paged?|At which time?|At which time?|That was all.");
        QCOMPARE(captionsOf(actions.path()),
            "Off and on|We will stop webhook.|We stopped webhook.|We will start webhook.|We started webhook.|That was "
            "all.");
    }

    void captionsFollowOwnFaults_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("seed");
        const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        for (const auto& name : labNames()) {
            const bool isAlwaysTried = QStringList{"silence-sync", "lose-one-prometheus", "split-brain"}.contains(name);
            const int count = std::max(int(isAlwaysTried), qEnvironmentVariableIntValue("HALAB_SEEDS"));
            for (int seed = first; seed < first + count; ++seed)
                QTest::addRow("%s %d", qPrintable(name), seed) << name << seed;
        }
    }

    /// Causes a fault at each pause of the demo, once. Every caption after it must agree with the nodes' APIs, the
    /// clock must go back only after a scene that says so, and the demo must reach its end.
    void captionsFollowOwnFaults()
    {
        QFETCH(const QString, name);
        QFETCH(const int, seed);
        constexpr int scenesMax = 2000;
        std::mt19937_64 random((std::uint64_t{qChecksum(name.toUtf8())} << 32U) + std::uint64_t(seed));
        Stage stage(folderOf(name));
        test::CaptionClaims claims;
        std::set<std::pair<int, std::vector<std::string>>> disturbed;
        std::string log;
        lab::Scene previous;
        for (int count = 0; previous.kind != Kind::Summary; ++count) {
            const auto clockBefore = stage.clock();
            const auto scene = stage.advance();
            QVERIFY2(scene && count < scenesMax, log.c_str());
            log = log.substr(log.size() - std::min<std::size_t>(log.size(), 600)) + '\n' + scene->lead + ' ' +
                scene->caption;
            QVERIFY2(stage.clock() >= clockBefore || previous.kind == Kind::Interruption, log.c_str());
            const bool isScripted = scene->kind != Kind::Event && scene->kind != Kind::Interruption;
            QVERIFY2(!isScripted || previous.kind != Kind::Event || scene->kind == Kind::Takeaway ||
                    scene->kind == Kind::Announcement || scene->kind == Kind::Narration || scene->kind == Kind::Summary,
                log.c_str());
            if (scene->kind == Kind::Event)
                QVERIFY2(!claims.isFalse(stage.session(), QString::fromStdString(scene->caption)), log.c_str());
            previous = *scene;
            if (isScripted && scene->kind != Kind::Summary && disturbed.emplace(scene->step, scene->noteKeys).second)
                while (!stage.improvise(random)) { }
        }
        QVERIFY(claims.judgedCount() > 0);
    }

    void clusterWithoutStepsHasCaptionsFromEvents()
    {
        const QTemporaryDir folder;
        auto yaml = test::teachersLabYaml();
        QVERIFY(test::writeTeachersLab(folder.path(), yaml.left(yaml.indexOf("steps:"))));
        Stage stage(folder.path());
        QCOMPARE(stage.advance().value().caption, std::string("Our pager"));
        QVERIFY(stage.session().fire(
            {.nodes = {"alertmanager-1"}, .labels = {{"alertname", "DiskFull"}}}, [](const Status&) {}));
        QCOMPARE(stage.advance().value().caption, std::string("We sent the alert DiskFull to alertmanager-1."));
        auto scene = stage.advance().value();
        while (scene.caption.starts_with("Nothing new") && stage.clock() < std::chrono::minutes{5})
            scene = stage.advance().value();
        QCOMPARE(scene.caption, std::string("alertmanager-1 has notified webhook that DiskFull is firing."));
        QCOMPARE(stage.advance().value().kind, Kind::Event); // there is no step to return to
    }

    /// run.sh adds two empty lines and seven of its own, and must stay within 80.
    void terminalNarratesBothWorkshopExercises()
    {
        QStringList lines;
        for (const char* name : {"silence-sync", "lose-one-prometheus"}) {
            const auto result = test::run(
                test::ourProgram(), {"run", folderOf(name), "--demo", "--runtime=simulated", "--timing=classroom"});
            QCOMPARE(result.code, 0);
            lines << QString::fromUtf8(result.out).trimmed().split('\n');
        }
        const auto text = lines.join('\n');
        QVERIFY2(lines.size() <= 71, qPrintable(text));
        for (const auto& line : std::as_const(lines))
            QVERIFY2(line.size() <= DemoFormatter::columnsMax && lines.count(line) == 1 && findOrder(line).isEmpty(),
                qPrintable(line));
        for (const char* wanted : {"plays itself", "─gossip→", "scraped twice", "• Any", "[1 notification, firing"})
            QVERIFY2(text.contains(QString::fromUtf8(wanted)), wanted);
        QVERIFY2(text.contains(u"scraped by prometheus-1") && !text.contains(u" times"), qPrintable(text));
        QVERIFY(!text.contains('\033'));
    }

    void terminalHasColourOnRequest()
    {
        const auto frames = recordFrames(folderOf("lose-one-prometheus")).value();
        DemoFormatter formatter(true);
        std::string text;
        for (const auto& frame : frames)
            for (const auto& line : formatter.format(frame))
                text += line;
        QVERIFY(text.contains("\033[0;31m[InstanceDown, firing]\033[0m"));
    }

    void commandLine_data()
    {
        QTest::addColumn<QByteArray>("solution");
        QTest::addColumn<QStringList>("flags");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("error");
        const QByteArray right = "value: team}", wrong = "value: none}";
        QTest::newRow("slides") << right << QStringList{"--slides=a.pdf"} << 0 << "";
        QTest::newRow("both") << right << QStringList{"--demo", "--slides=a.pdf"} << 0 << "";
        QTest::newRow("a check fails") << wrong << QStringList{"--demo"} << 1 << "the check “Who” has failed";
        QTest::newRow("no slides of a failure") << wrong << QStringList{"--slides=a.pdf"} << 1 << "has failed";
        QTest::newRow("no folder") << right << QStringList{"--slides=missing/a.pdf"} << 2 << "missing/a.pdf";
        QTest::newRow("with --solve") << right << QStringList{"--demo", "--solve"} << 2 << "without --solve";
    }

    void commandLine()
    {
        QFETCH(const QByteArray, solution);
        QFETCH(QStringList, flags);
        QFETCH(const int, code);
        QFETCH(const QString, error);
        const QTemporaryDir folder;
        QVERIFY(test::writeTeachersLab(folder.path(), test::teachersLabYaml().replace("value: team}", solution)));
        flags.replaceInStrings("--slides=", "--slides=" + folder.path() + '/');
        const auto result =
            test::run(test::ourProgram(), QStringList{"run", folder.path(), "--runtime=simulated"} + flags);
        QVERIFY2(result.code == code && QString::fromUtf8(result.err).contains(error), result.err.constData());
        QFile pdf(folder.filePath("a.pdf"));
        QCOMPARE(pdf.open(QIODevice::ReadOnly), code == 0);
        if (code == 0)
            QCOMPARE(pdf.readAll().count("/Type /Page\n"), 6);
    }
};

HALAB_TEST(DemoTest, "demo")
#include "demo_test.moc"
