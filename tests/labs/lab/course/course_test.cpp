// Tests loading course.yaml: the order of chapters, exercises and tracks, and the errors for an invalid file.

#include "base/text.h"
#include "lab/loading/course.h"
#include "lab/loading/course_index.h"
#include "lab/support.h"
#include "support/registry.h"

namespace lt = halab::test::lab;

namespace {

/// A temporary folder with one small lab for each given name.
class TempCourseFolder {
public:
    explicit TempCourseFolder(const QStringList& names = {})
    {
        for (const auto& name : names)
            write(name + "/lab.yaml",
                lt::with(lt::with(lt::smallLab(), "id: small", "id: " + name.toStdString()), "A small lab",
                    "About " + name.toStdString()));
    }

    std::string folder() const { return m_folder.path().toStdString(); }

    void write(const QString& path, const std::string& text) const
    {
        const auto fullPath = m_folder.filePath(path);
        QVERIFY(QDir().mkpath(QFileInfo(fullPath).path()));
        QFile file(fullPath);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text.data(), qint64(text.size()));
    }

    halab::lab::Course course() const
    {
        const auto machine = halab::makeMachineHost();
        return halab::lab::loadCourse(machine->host().disk(), folder());
    }

private:
    QTemporaryDir m_folder;
};

/// Formats the chapters and their exercises, as in "First: a b | (others): c".
std::string describeChapters(const halab::lab::Course& course)
{
    std::string out;
    for (const auto& chapter : course.chapters) {
        out += (out.empty() ? "" : " | ") + (chapter.title.empty() ? "(others)" : chapter.title) + ":";
        for (const auto& exercise : chapter.exercises)
            out += " " + exercise.folder.substr(exercise.folder.rfind('/') + 1);
    }
    return out;
}

constexpr char sampleCourseYaml[] = "halab: 1\n"
                                    "chapters:\n"
                                    "  - {title: First, exercises: [c, a]}\n"
                                    "  - {title: Second, needs: the first, exercises: [later, b]}\n"
                                    "  - {title: Third, exercises: [never]}\n";

} // namespace

class CourseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void indexKeepsEverySummary()
    {
        const auto fieldsOf = [](const halab::lab::ExerciseSummary& summary) {
            // Stops compiling if ExerciseSummary gets a field, which the index must then store.
            const auto& [folder, id, title, level, minutes, objectives, timings, nodes, says, configuration, isByModel,
                isChallenge, isCluster, hasIncidents, passPoints, error] = summary;
            return std::tuple(folder.substr(folder.rfind('/')), id, title, level, minutes, objectives, timings, nodes,
                says, configuration, isByModel, isChallenge, isCluster, hasIncidents, passPoints, error);
        };
        const auto machine = halab::makeMachineHost();
        const auto parsed = halab::lab::listLabs(machine->host().disk(), lt::sourceFolder() + "/labs");
        const TempCourseFolder course;
        course.write("index.en.json", halab::lab::formatCourseIndex(parsed));
        const auto indexed = halab::lab::readCourseIndex(machine->host().disk(), course.folder()).value();
        QVERIFY(std::ranges::equal(parsed, indexed, {}, fieldsOf, fieldsOf));
        QVERIFY(indexed.front().folder.starts_with(course.folder() + "/"));
        QCOMPARE(course.course().chapters.at(0).exercises.size() + course.course().practice.size(), parsed.size());
    }

    /// The symptoms come from course.yaml, so the browser's index need not store them.
    void addsNumbersAndSymptomsToIndexedLabs()
    {
        const TempCourseFolder labs;
        labs.write("index.en.json", R"([{"folder":"a"},{"folder":"b"},{"folder":"c"}])");
        labs.write("course.yaml",
            "halab: 1\nchapters: [{title: A, exercises: [b], challenge: a}]\nsymptoms: {b: paged twice; gaps;}\n");
        const auto entries = labs.course().entries;
        QCOMPARE(entries.at(labs.folder() + "/a").label(), "C1");
        QCOMPARE(entries.at(labs.folder() + "/c").label(), "2");
        QCOMPARE(halab::joined(entries.at(labs.folder() + "/b").symptoms, "|"), "paged twice|gaps");
    }

    void parsesLabsWithoutUsableIndex()
    {
        const TempCourseFolder course({"a"});
        course.write("index.de.json", "[]");
        course.write("index.en.json", "[{");
        QCOMPARE(course.course().chapters.at(0).exercises.at(0).title, "About a");
    }

    /// Teachers plan from docs/course.md, so it must list each exercise in its chapter, with its current title and
    /// duration.
    void coursePageIsUpToDate()
    {
        QFile page(QString::fromStdString(lt::sourceFolder()) + QStringLiteral("/docs/course.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        const auto text = page.readAll();
        qsizetype offset = 0;
        const auto expectNext = [&](const std::string& line) {
            offset = text.indexOf(line.c_str(), offset);
            QVERIFY2(offset >= 0, ("docs/course.md does not have, at its place: " + line).c_str());
        };
        const auto machine = halab::makeMachineHost();
        for (const auto& chapter :
            halab::lab::loadCourse(machine->host().disk(), lt::sourceFolder() + "/labs").chapters) {
            expectNext(". " + chapter.title + "\n");
            for (const auto& exercise : chapter.exercises)
                expectNext(
                    "| `" + exercise.id + "` | " + exercise.title + " | " + std::to_string(exercise.minutes) + " |");
        }
    }

    /// Each day of a track must fill 90 to 100% of its planned length (100 minutes, or 1, 4 or 7 hours). docs/course.md
    /// must list the labs and total minutes of each day.
    void trackDurationsMatchTitlesAndDocs()
    {
        const std::map<std::string, int> minutesPerDay{
            {"main", 100}, {"hour", 60}, {"half-day", 4 * 60}, {"two-days", 7 * 60}};
        QFile page(QString::fromStdString(lt::sourceFolder()) + QStringLiteral("/docs/course.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        const auto text = page.readAll().toStdString();
        const auto machine = halab::makeMachineHost();
        const auto course = halab::lab::loadCourse(machine->host().disk(), lt::sourceFolder() + "/labs");
        std::map<std::string, std::string> labNumbers;
        for (const auto& chapter : course.chapters) {
            QVERIFY2(chapter.endsWithChallenge, chapter.title.c_str());
            for (const auto& lab : chapter.exercises)
                labNumbers[lab.id] = course.entries.at(lab.folder).label();
        }
        QCOMPARE(halab::joined(course.missingExercises), std::string());
        QCOMPARE(course.tracks.size(), minutesPerDay.size());
        std::size_t labs = 0;
        for (const auto& track : course.tracks) {
            labs = 0;
            for (const auto& day : track.days) {
                int minutes = 0;
                std::vector<std::string> cells;
                for (const auto& item : day) {
                    minutes += item.minutes;
                    labs += item.lab.empty() ? 0 : 1;
                    cells.push_back(item.lab.empty() ? "*break*" : labNumbers.at(item.lab));
                }
                const auto row = "| " + halab::joined(cells) + " | " + std::to_string(minutes) + " |";
                QVERIFY2(minutes <= minutesPerDay.at(track.id) && minutes * 10 >= minutesPerDay.at(track.id) * 9,
                    row.c_str());
                QVERIFY2(text.contains(row), ("docs/course.md does not have: " + row).c_str());
            }
        }
        QCOMPARE(labs, labNumbers.size()); // the longest track includes every lab
    }

    void tracksSkipMissingLabs()
    {
        const TempCourseFolder labs({"a", "b", "c"});
        labs.write("course.yaml",
            "halab: 1\nchapters:\n  - {title: A, exercises: [a, later], challenge: b}\n"
            "  - {title: B, exercises: [c], challenge: never}\nways:\n"
            "  - {id: one, title: One, opening: 6, discussion: 3, closing: 2,\n"
            "     days: [[a, later, {break: 15}, b], [never, {break: 5}]]}\n"
            "  - {id: none, title: None, days: [[{break: 5}]]}\n");
        const auto course = labs.course();
        QVERIFY2(!course.error, course.error ? course.error->toString().c_str() : "");
        QCOMPARE(describeChapters(course), std::string("A: a b | B: c"));
        QVERIFY(course.chapters[0].endsWithChallenge && !course.chapters[1].endsWithChallenge);
        QCOMPARE(course.tracks.size(), std::size_t{1});
        QCOMPARE(course.tracks[0].days.size(), std::size_t{1});
        const auto minutesPerLab = course.chapters[0].exercises[0].minutes + 3;
        QCOMPARE(halab::joined(course.tracks[0].days[0], " ",
                     [](const auto& item) { return item.lab + ":" + std::to_string(item.minutes); }),
            "a:" + std::to_string(6 + minutesPerLab) + " :15 b:" + std::to_string(minutesPerLab + 2));
    }

    void courseFileDeterminesOrder()
    {
        const TempCourseFolder labs({"a", "b", "c", "e", "d"});
        labs.write("course.yaml", sampleCourseYaml);
        const auto course = labs.course();
        QVERIFY(!course.error);
        QCOMPARE(describeChapters(course), std::string("First: c a | Second: b | (others): d e"));
        QCOMPARE(course.chapters[1].prerequisites, std::string("the first"));
        QCOMPARE(course.missingExercises, (std::vector<std::string>{"later", "never"}));
    }

    void usesSingleChapterWithoutCourseFile()
    {
        const TempCourseFolder labs({"b", "a"});
        QCOMPARE(describeChapters(labs.course()), std::string("(others): a b"));
        QVERIFY(!labs.course().error);
        QCOMPARE(describeChapters(TempCourseFolder().course()), std::string());
    }

    void invalidLabStaysInItsChapter()
    {
        const TempCourseFolder labs({"a", "b", "c"});
        labs.write("course.yaml", sampleCourseYaml);
        labs.write("c/lab.yaml", "halab: 1\n");
        QCOMPARE(describeChapters(labs.course()), std::string("First: c a | Second: b"));
        QVERIFY(!labs.course().chapters[0].exercises[0].error.empty());
    }

    void reportsCourseFileErrorWithLocation_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedError");
        const auto addRow = [](const char* name, const char* text, const char* expectedError) {
            QTest::newRow(name) << text << expectedError;
        };
        addRow("no YAML", "chapters: [", "course.yaml:");
        addRow("empty", "", "course.yaml:");
        addRow("another version", "halab: 2\nchapters: [{title: A, exercises: [a]}]\n",
            "course.yaml:1:8: format version 2 is not supported; use version 1");
        addRow("no chapters", "halab: 1\n", "chapters");
        addRow("chapters are no list", "halab: 1\nchapters: {title: A}\n",
            "course.yaml:2:11: “chapters” must be a list with at least one element");
        addRow("a misspelt key", "halab: 1\nchapters:\n  - {title: A, exercise: [a], exercises: [a]}\n",
            "course.yaml:3:16: unknown key “exercise” in a chapter");
        addRow("no title", "halab: 1\nchapters:\n  - exercises: [a]\n", "title");
        addRow("twice", "halab: 1\nchapters:\n  - {title: A, exercises: [a]}\n  - {title: B, exercises: [b, a]}\n",
            "course.yaml:4:31: the exercise “a” is listed twice");
        addRow("a challenge twice", "halab: 1\nchapters:\n  - {title: A, exercises: [a], challenge: a}\n",
            "course.yaml:3:43: the exercise “a” is listed twice");
        const auto addTrackRow = [&](const char* name, const std::string& tracksYaml, const char* expectedError) {
            addRow(name, ("halab: 1\nchapters: [{title: A, exercises: [a]}]\nways:\n" + tracksYaml).c_str(),
                expectedError);
        };
        addTrackRow(
            "a way's lab in no chapter", "- {id: w, title: W, days: [[b]]}", "4:29: no chapter has the lab “b”");
        addTrackRow("a day that is no list", "- {id: w, title: W, days: [a]}", "4:28: a day must be a list");
        addTrackRow("a break of no time", "- {id: w, title: W, days: [[a, {break: 0}]]}", "from 1 to 240");
        addTrackRow(
            "a way twice", "- {id: w, title: W, days: [[a]]}\n- {id: w, title: V, days: [[a]]}", "5:3: the way “w”");
        addRow("symptoms of a lab in no chapter",
            "halab: 1\nchapters: [{title: A, exercises: [a]}]\nsymptoms: {b: gaps}\n",
            "course.yaml:3:12: no chapter has the lab “b”");
        addRow("symptoms that are no map", "halab: 1\nchapters: [{title: A, exercises: [a]}]\nsymptoms: [gaps]\n",
            "course.yaml:3:11: ");
        addRow("a path", "halab: 1\nchapters:\n  - title: A\n    exercises: [../a]\n",
            "course.yaml:4:17: “../a” is not the name of a folder next to this file");
        addRow(
            "a map for a name", "halab: 1\nchapters:\n  - title: A\n    exercises: [{a: b}]\n", "course.yaml:4:17: ");
    }
    /// An invalid course file must give the expected error, and all exercises must still be listed. Some rows also
    /// check the line and column.
    void reportsCourseFileErrorWithLocation()
    {
        QFETCH(QString, text);
        QFETCH(QString, expectedError);
        const TempCourseFolder labs({"a", "b"});
        labs.write("course.yaml", text.toStdString());
        const auto course = labs.course();
        QVERIFY(course.error);
        const auto message = QString::fromStdString(course.error->toString());
        QVERIFY2(message.contains(expectedError), qPrintable(message));
        QCOMPARE(describeChapters(course), std::string("(others): a b"));
    }

    void rejectsDeviceAsCourseFile()
    {
        const TempCourseFolder labs({"a"});
        QVERIFY(QFile::link("/dev/zero", QString::fromStdString(labs.folder()) + "/course.yaml"));
        const auto course = labs.course();
        QVERIFY(course.error);
        QVERIFY2(course.error->message.contains("is not a text file"), course.error->message.c_str());
    }

    /// Every built-in lab must belong to a chapter of course.yaml. This also detects a misspelt lab name in that file,
    /// because the real lab is then in no chapter.
    void everyStepOfTheCourseHasShortTakeaway()
    {
        constexpr std::ptrdiff_t wordsMax = 18;
        const auto machine = halab::makeMachineHost();
        const auto& disk = machine->host().disk();
        QStringList problems;
        for (const auto& lab : halab::lab::listExercises(disk, lt::sourceFolder() + "/labs")) {
            const auto exercise = halab::lab::loadExercise(disk, lab.folder).value();
            for (const auto& step : exercise.steps) {
                const bool isMissing = step.takeaway.empty() && !step.kind.isPrediction && !step.challenge;
                if (isMissing || std::ranges::count(step.takeaway, ' ') >= wordsMax)
                    problems << QString::fromStdString(lab.id + "/" + step.id);
            }
        }
        QCOMPARE(problems.join(u' '), QString());
    }

    void everyBundledLabIsInChapter()
    {
        const auto machine = halab::makeMachineHost();
        const auto course = halab::lab::loadCourse(machine->host().disk(), lt::sourceFolder() + "/labs");
        QVERIFY2(!course.error, course.error ? course.error->toString().c_str() : "");
        QVERIFY(course.chapters.size() >= 3);
        for (const auto& chapter : course.chapters) {
            QVERIFY2(!chapter.title.empty(),
                ("in no chapter of labs/course.yaml: " + chapter.exercises.front().folder).c_str());
            for (const auto& exercise : chapter.exercises)
                QCOMPARE(exercise.id, exercise.folder.substr(exercise.folder.rfind('/') + 1));
        }
        const auto& first = course.chapters[0].exercises;
        QCOMPARE(course.entries.at(first[0].folder).label() + first[0].id, "0why-two");
        QCOMPARE(course.entries.at(first[1].folder).label() + first[1].id, "1silence-sync");
    }

    void summaryHasSearchableTextAndConfiguration()
    {
        const auto machine = halab::makeMachineHost();
        const auto lab =
            halab::lab::summarizeExercise(machine->host().disk(), lt::sourceFolder() + "/labs/silence-sync");
        QVERIFY(lab.says.contains("silence"));
        QVERIFY(lab.configuration.contains("cluster.peer"));
        QVERIFY(lab.configuration.contains("receivers:"));
    }

    /// An exercise's summary must count its app nodes as targets. The topology thumbnail on the start page uses these
    /// node counts.
    void summaryCountsAppsAsTargets()
    {
        const auto machine = halab::makeMachineHost();
        const auto lab = halab::lab::summarizeExercise(machine->host().disk(), lt::sourceFolder() + "/labs/ill-pager");
        QCOMPARE(lab.nodes.at(halab::lab::NodeKind::Receiver), 1);
        QCOMPARE(lab.nodes.at(halab::lab::NodeKind::Target), 3);
    }
};

HALAB_TEST(CourseTest, "course")
#include "course_test.moc"
