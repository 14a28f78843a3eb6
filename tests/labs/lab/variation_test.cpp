// Tests slider values and “What if” variations, each of which runs in its own simulated lab.

#include "host/vocabulary.h"
#include "lab/pilot/variation_run.h"
#include "support.h"
#include "support/registry.h"

#include <algorithm>

namespace lt = halab::test::lab;

class VariationTest : public QObject {
    Q_OBJECT

    static halab::Result<halab::lab::VariationResult> runVariation(const halab::lab::Variation& variation)
    {
        const auto run = halab::lab::VariationRun::open(variation);
        HALAB_TRY(run);
        for (halab::Result<bool> isOver = false; !*isOver;) {
            isOver = (*run)->advance();
            HALAB_TRY(isOver);
        }
        return (*run)->takeResult();
    }

    /// Returns a summary such as "2 in 3": two notifications arrived, with 3 whole seconds between the first and the
    /// last.
    static QString summarizeNotifications(const halab::lab::VariationResult& played)
    {
        std::vector<halab::Time> times;
        for (const auto& event : played.events)
            if (event.kind == halab::kind::notificationReceived && event.at >= played.frames.front()->now)
                times.push_back(event.at);
        const auto spreadSeconds = times.empty() ? 0 : int(halab::seconds(times.back() - times.front()) + 0.25);
        return QStringLiteral("%1 in %2").arg(times.size()).arg(spreadSeconds);
    }

    static std::string smallLabWithSlider(const std::string& slider)
    {
        return lt::with(lt::smallLab(), "    hints:\n", "    slider: " + slider + "\n    hints:\n");
    }

private Q_SLOTS:
    static void eachSliderValueGivesExpectedNotifications_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("timing");
        QTest::addColumn<QString>("start");
        QTest::addColumn<QString>("outcomes");
        const auto row = [](const char* lab, const char* timing, const char* start, const char* outcomes) {
            QTest::addRow("%s, %s", lab, timing) << lab << timing << start << outcomes;
        };
        row("when-will-it-ring", "classroom", "5s", "2 in 4, 2 in 4, 2 in 5, 2 in 7, 2 in 10");
        row("when-will-it-ring", "workshop", "1m", "2 in 60, 2 in 60, 2 in 75, 2 in 90, 2 in 120");
        row("ill-pager", "classroom", "1s", "2 in 0, 2 in 1, 2 in 1, 1 in 0, 1 in 0, 1 in 0");
        row("ill-pager", "workshop", "10s", "2 in 5, 2 in 10, 2 in 15, 1 in 0, 1 in 0, 1 in 0");
        row("split-brain", "classroom", "3s", "2 in 1, 2 in 2, 2 in 3, 2 in 5, 2 in 10, 2 in 15");
        row("split-brain", "workshop", "15s", "2 in 1, 2 in 5, 2 in 10, 2 in 15, 2 in 30, 2 in 45");
        row("ghost", "classroom", "3s", "4 in 5, 4 in 5, 4 in 6, 2 in 6, 2 in 8, 2 in 10");
        row("ghost", "workshop", "7s", "4 in 12, 4 in 12, 4 in 13, 4 in 16, 2 in 13, 2 in 15, 2 in 20");
    }

    static void eachSliderValueGivesExpectedNotifications()
    {
        QFETCH(const QString, lab);
        QFETCH(const QString, timing);
        const auto folder = lt::sourceFolder() + "/labs/" + lab.toStdString();
        const auto exercise =
            halab::lab::loadExercise(halab::makeMachineHost()->host().disk(), folder, timing.toStdString());
        QVERIFY(exercise);
        const auto step =
            std::ranges::find_if(exercise->steps, [](const auto& candidate) { return candidate.slider.has_value(); });
        QVERIFY(step != exercise->steps.end());
        QTEST(QString::fromStdString(step->slider->values.at(step->slider->start)), "start");
        QStringList outcomes;
        for (std::size_t value = 0; value < step->slider->values.size(); ++value) {
            const auto played = runVariation({.labFolder = folder,
                .timing = exercise->timing,
                .index = std::size_t(step - exercise->steps.begin()),
                .sliderValueIndex = value});
            QVERIFY2(played, played ? "" : played.error().toString().c_str());
            outcomes << summarizeNotifications(*played);
            QVERIFY(played->summary.starts_with(outcomes.back().section(u' ', 0, 0).toStdString() + " notification"));
        }
        QTEST(outcomes.join(QStringLiteral(", ")), "outcomes");
    }

    static void eachWhatIfRunsToCompletion()
    {
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs")) {
            const auto forks = halab::lab::loadExercise(machine->host().disk(), lab.folder)->forks;
            for (std::size_t fork = 0; fork < forks.size(); ++fork) {
                const auto played = runVariation({.labFolder = lab.folder, .timing = "classroom", .index = fork});
                QVERIFY2(played, played ? "" : (lab.id + ": " + played.error().toString()).c_str());
                qInfo("%s: %s. %s", forks[fork].title.c_str(), played->summary.c_str(), played->details.c_str());
                QVERIFY2(!played->details.empty(), forks[fork].title.c_str());
            }
        }
    }

    static void failsOnUnplayableVariation()
    {
        const lt::LabFolder folder(
            smallLabWithSlider("{title: A, at: hook, flag: answer.delay, values: [1s, 2s], do: [{resume: hook}]}"));
        const auto rejected = runVariation({.labFolder = folder.path(), .sliderValueIndex = 0});
        QVERIFY(!rejected);
        QVERIFY2(rejected.error().message.contains("hook"), rejected.error().message.c_str());
        QVERIFY(!runVariation({.labFolder = folder.path(), .sliderValueIndex = 2}));
        QVERIFY(!runVariation({.labFolder = folder.path(), .index = 1, .sliderValueIndex = 0}));
        QVERIFY(!runVariation({.labFolder = folder.path()}));
    }

    static void rejectsInvalidSlider_data()
    {
        QTest::addColumn<QString>("oldText");
        QTest::addColumn<QString>("newText");
        QTest::addColumn<QString>("expectedText");
        const auto row = [](const char* original, const char* replacement, const char* expectedError) {
            QTest::addRow("%s: %s", original, replacement) << original << replacement << expectedError;
        };
        row("at: hook", "at: nobody", "the node “nobody”, which does not exist");
        row("at: hook", "at: []", "at least one node");
        row("answer.delay", "answer.dely", "hook refuses the slider's flag");
        row("flag: answer.delay", "file: /a.yml, path: a", "the file /a.yml, but hook has none");
        row("flag: answer.delay", "flag: a, path: a", "either “flag”, or “file” and “path”");
        row("flag: answer.delay", "file: /a.yml", "either “flag”, or “file” and “path”");
        row("[1s, 2s]", "[1s]", "a list of 2 to 21 durations");
        row("[1s, 2s]", "[2s, 1s]", "longer than the one before");
        row("[1s, 2s]", "[1s, soon]", "must be a duration");
        row("[1s, 2s]", "{slow: [1s, 2s]}", "needs the key “fast”");
        row("{stop: spare}", "{stop: nobody}", "there is no node “nobody”");
        row("{stop: spare}", "{answer: {id: what, value: it sang}}", "neither can a slider");
        row("for: 5s", "for: 1h", "at most 30m");
        row("for: 5s", "from: later", "the step “later”, which does not exist");
    }

    static void rejectsInvalidSlider()
    {
        QFETCH(const QString, oldText);
        QFETCH(const QString, newText);
        QFETCH(const QString, expectedText);
        const std::string slider =
            "{title: A, at: hook, flag: answer.delay, values: [1s, 2s], do: [{stop: spare}], for: 5s}";
        QVERIFY(lt::load(smallLabWithSlider(slider)));
        const auto loaded =
            lt::load(smallLabWithSlider(lt::with(slider, oldText.toStdString(), newText.toStdString())));
        QVERIFY(!loaded);
        QVERIFY(loaded.error().line > 0);
        QVERIFY2(loaded.error().message.contains(expectedText.toStdString()), loaded.error().message.c_str());
    }
};

HALAB_TEST(VariationTest, "variation")
#include "variation_test.moc"
