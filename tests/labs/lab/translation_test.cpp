// Tests translated labs: displayed text is translated, while the IDs and answers that the lab evaluates stay unchanged.

#include "base/i18n.h"
#include "lab/loading/translation_check.h"
#include "lab/recording/recording_summary.h"
#include "support.h"
#include "support/registry.h"

#include <QObject>
#include <QScopeGuard>

namespace lt = halab::test::lab;
using namespace std::chrono_literals;
using halab::lab::LabTranslation;

class TranslationTest : public QObject {
    Q_OBJECT

    /// A temporary folder that holds a lab.yaml and its translations.
    struct TempLabFolder {
        explicit TempLabFolder(const std::string& lab) { write("lab.yaml", lab); }
        void write(const char* name, const std::string& text) const
        {
            QFile file(folder.filePath(QString::fromLatin1(name)));
            if (file.open(QIODevice::WriteOnly))
                file.write(text.data(), qint64(text.size()));
        }
        std::string path() const { return folder.path().toStdString(); }

        QTemporaryDir folder;
        std::unique_ptr<halab::MachineHost> machine = halab::makeMachineHost();
        const halab::Disk& disk = machine->host().disk();
    };

    /// Returns a German translation file with the given YAML list of {en, de} entries.
    static std::string germanTranslationYaml(const std::string& entries)
    {
        return "language: de\nmade_by: model\ntexts:\n" + entries;
    }

private Q_SLOTS:
    void showsTranslatedText()
    {
        const TempLabFolder folder(lt::smallLab());
        folder.write("lab.de.yaml",
            germanTranslationYaml(
                "  - en: A small lab\n    de: Ein kleines Labor\n"
                "  - en: Stop the hook   within\n      {{patience}}.\n    de: Halte den Haken an, und zwar in "
                "{{patience}}.\n"
                "  - en: two seconds\n    de: zwei Sekunden\n"
                "  - en: Stop it\n    de: \"\"\n"));
        auto exercise = halab::lab::loadExercise(folder.disk, folder.path(), "fast");
        QVERIFY(exercise.has_value());
        halab::lab::translate(folder.disk, "de", *exercise);
        QCOMPARE(exercise->translationFault, std::string());
        QCOMPARE(exercise->title, std::string("A small lab"));
        QCOMPARE(exercise->shown(exercise->title), std::string("Ein kleines Labor"));
        QCOMPARE(exercise->shown(exercise->steps.front().text),
            std::string("Halte den Haken an, und zwar in {{patience}}."));
        QCOMPARE(exercise->shown(exercise->steps.front().title), std::string("Stop it")); // its translation is empty
    }

    /// The application language selects the translation. An answer is stored as the untranslated choice.
    void translatesGuideButNotStoredAnswers()
    {
        const TempLabFolder folder(lt::smallLab());
        folder.write("lab.de.yaml",
            germanTranslationYaml(
                "  - {en: \"What happened?\", de: \"Was war?\"}\n  - {en: it stopped, de: er hielt an}\n"
                "  - {en: Indeed., de: Genau.}\n"));
        halab::I18n::setLanguage("de", nullptr);
        const auto restoreEnglish = qScopeGuard([] { halab::I18n::setLanguage("en", nullptr); });
        auto session = halab::lab::Session::open(
            {.labFolder = folder.path(), .runtime = "simulated", .headless = true, .records = true});
        QVERIFY(session.has_value());
        QVERIFY(lt::playSolved(**session, 5min));
        const auto guide = (*session)->snapshot().guide;
        QVERIFY(!guide.translationNote.empty()); // credits the translator
        const auto& check = guide.steps.back().checks.front();
        const auto& question = check.questions.front();
        QCOMPARE(question.prompt, std::string("Was war?"));
        QCOMPARE(question.answer, std::string("it stopped"));
        QCOMPARE(question.displayText(question.answer), std::string("er hielt an"));
        QCOMPARE(question.displayText("it sang"), std::string("it sang"));
        QCOMPARE(check.text, std::string("Genau."));
        QCOMPARE(check.verdict, halab::lab::ExerciseVerdict::Pass);
        // The recording is translated too.
        const auto recording = halab::lab::readRecording((*session)->recording({}).value_or(""));
        QVERIFY2(recording.has_value(), recording ? "" : recording.error().toString().c_str());
        const auto summary = halab::lab::summarizeRecording(*recording);
        QVERIFY(summary.has_value());
        QCOMPARE(summary->guide.steps.back().checks.front().text, std::string("Genau."));
    }

    void fallsBackToOriginalIfTranslationIsInvalid_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedError");
        const auto row = [](const char* name, const std::string& text, const char* complaint) {
            QTest::newRow(name) << QString::fromStdString(text) << QString::fromUtf8(complaint);
        };
        row("another language", "language: fr\nmade_by: people\ntexts: []\n", "the file name says “de”");
        row("nobody made it", "language: de\ntexts: []\n", "needs the key “made_by”");
        row("no list", "language: de\nmade_by: people\ntexts: {a: b}\n", "must be a list of {en, de}");
        row("twice", germanTranslationYaml("  - {en: Stop it, de: Halt}\n  - {en: Stop  it, de: Stopp}\n"),
            "is translated twice");
        row("a third language", germanTranslationYaml("  - {en: Stop it, de: Halt, fr: Stop}\n"), "unknown key “fr”");
        row("no YAML", "language: [", "lab.de.yaml:");
    }

    void fallsBackToOriginalIfTranslationIsInvalid()
    {
        QFETCH(QString, text);
        QFETCH(QString, expectedError);
        const TempLabFolder folder(lt::smallLab());
        folder.write("lab.de.yaml", text.toStdString());
        auto exercise = halab::lab::loadExercise(folder.disk, folder.path());
        QVERIFY(exercise.has_value());
        halab::lab::translate(folder.disk, "de", *exercise);
        QVERIFY2(exercise->translationFault.contains(expectedError.toStdString()), exercise->translationFault.c_str());
        QCOMPARE(exercise->shown("Stop it"), std::string("Stop it"));
    }

    /// Choice IDs such as "same-moment" must not be offered for translation. They look like ordinary text when a lab
    /// variable lists them as its possible values.
    void idsOfChoicesAreNotTranslated()
    {
        const auto machine = halab::makeMachineHost();
        const auto translatable =
            halab::lab::collectTranslatableTexts(machine->host().disk(), lt::sourceFolder() + "/labs/name-the-cause");
        QVERIFY(translatable.has_value());
        const auto isTranslatable = [&](const char* text) {
            return std::ranges::any_of(translatable->texts, [&](const auto& entry) { return entry.text == text; });
        };
        QVERIFY(!isTranslatable("same-moment"));
        QVERIFY(isTranslatable("One Alertmanager notified twice for one group at the same moment"));
    }

    void printsTemplateForMissingTranslations()
    {
        const TempLabFolder folder(lt::smallLab());
        const auto translatable = halab::lab::collectTranslatableTexts(folder.disk, folder.path());
        QVERIFY(translatable.has_value());
        const auto missing = halab::lab::findMissingTranslations(nullptr, *translatable);
        std::vector<std::string> texts;
        for (const auto& entry : missing)
            texts.push_back(entry.text);
        for (const char* expected : {"A small lab", "ten seconds", "two seconds", "the hook runs", "Stop it"})
            QVERIFY2(std::ranges::contains(texts, expected), expected);
        // The printed template is a valid translation file with empty entries.
        folder.write("lab.de.yaml", halab::lab::formatTranslationStubs(missing, "de", true));
        const auto loaded = halab::lab::loadTranslation(folder.disk, folder.path() + "/lab.yaml", "de");
        QVERIFY2(loaded.has_value(), loaded ? "" : loaded.error().toString().c_str());
        QCOMPARE((*loaded)->pairs().size(), missing.size());
        QCOMPARE(halab::lab::findMissingTranslations(loaded->get(), *translatable).size(), missing.size());
    }

    void warnsAboutSuspiciousTranslation_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("rule"); // empty if no warning is expected
        const auto row = [](const char* source, const char* text, const char* rule) {
            QTest::newRow(text) << QString::fromUtf8(source) << QString::fromUtf8(text) << QString::fromLatin1(rule);
        };
        row("Stop **hook** after {{elapsed}}.", "Nach {{elapsed}} **hook** anhalten.", "");
        row("Stop **hook** after {{elapsed}}.", "Nach einer Weile **hook** anhalten.", "other-places");
        row("Stop **hook** after {{elapsed}}.", "Nach {{elapsed}} den Haken anhalten.", "other-names");
        row("The hook rings.", "Der Haken klingelt.", ""); // an ordinary word
        row("Stop spare-1 now.", "Jetzt die Reserve anhalten.", "other-names");
        row("Set `group_wait` to 5 s.", "`group_warten` wird 5 s.", "other-code");
        row("Press *Cut* now.", "Jetzt Trennen.", "other-buttons");
        row("Cut it", "Trenne die beiden voneinander, und zwar sofort", "too-long");
    }

    void warnsAboutSuspiciousTranslation()
    {
        QFETCH(QString, source);
        QFETCH(QString, text);
        QFETCH(QString, rule);
        LabTranslation translation;
        QVERIFY(translation.add({.source = source.toStdString(), .text = text.toStdString(), .line = 4}));
        const halab::lab::TranslatableTexts translatable{
            .texts = {{.text = source.toStdString(), .line = 1}}, .nodeNames = {"hook", "spare-1"}};
        const auto faults = halab::lab::findTranslationIssues(translation, translatable);
        QCOMPARE(faults.size(), rule.isEmpty() ? std::size_t{0} : std::size_t{1});
        if (!faults.empty()) {
            QCOMPARE(QString::fromStdString(std::string(faults.front().rule)), rule);
            QCOMPARE(faults.front().line, 4);
        }
        const auto faultsAfterSourceChange = halab::lab::findTranslationIssues(
            translation, {.texts = {{.text = "Something else", .line = 1}}, .nodeNames = {}});
        QCOMPARE(
            QString::fromStdString(std::string(faultsAfterSourceChange.front().rule)), QStringLiteral("left-over"));
    }

    void validatesLanguageCodeAndBuildsFileName()
    {
        for (const char* good : {"de", "fr", "pt_BR", "gsw"})
            QVERIFY2(halab::lab::isValidLanguageCode(good), good);
        for (const char* bad : {"", "d", "DE", "../x", "de_", "de_ch", "deutsch", "de_CHE"})
            QVERIFY2(!halab::lab::isValidLanguageCode(bad), bad);
        QCOMPARE(halab::lab::translationFile("labs/ghost/lab.yaml", "de"), std::string("labs/ghost/lab.de.yaml"));
    }
};

HALAB_TEST(TranslationTest, "translation")
#include "translation_test.moc"
