// Tests loading course.yaml: the order of chapters, exercises and tracks, and the errors for an invalid file.

#include "base/text.h"
#include "lab/loading/course.h"
#include "lab/support.h"
#include "support/registry.h"

namespace lt = halab::test::lab;

namespace {

/// A temporary folder with one small lab for each given name.
class Labs {
public:
    explicit Labs(const QStringList& names = {})
    {
        for (const auto& name : names)
            write(name + "/lab.yaml",
                lt::with(lt::with(lt::smallLab(), "id: small", "id: " + name.toStdString()), "A small lab",
                    "About " + name.toStdString()));
    }

    std::string folder() const { return m_folder.path().toStdString(); }

    void write(const QString& path, const std::string& text) const
    {
        const auto whole = m_folder.filePath(path);
        QVERIFY(QDir().mkpath(QFileInfo(whole).path()));
        QFile file(whole);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text.data(), qint64(text.size()));
    }

    halab::lab::Course course() const
    {
        const auto machine = halab::makeMachineHost();
        return halab::lab::findCourse(machine->host().disk(), folder());
    }

private:
    QTemporaryDir m_folder;
};

/// Formats the chapters and their exercises, as in "First: a b | (others): c".
std::string told(const halab::lab::Course& course)
{
    std::string out;
    for (const auto& chapter : course.chapters) {
        out += (out.empty() ? "" : " | ") + (chapter.title.empty() ? "(others)" : chapter.title) + ":";
        for (const auto& exercise : chapter.exercises)
            out += " " + exercise.folder.substr(exercise.folder.rfind('/') + 1);
    }
    return out;
}

constexpr char twoChapters[] = "halab: 1\n"
                               "chapters:\n"
                               "  - {title: First, exercises: [c, a]}\n"
                               "  - {title: Second, needs: the first, exercises: [later, b]}\n"
                               "  - {title: Third, exercises: [never]}\n";

} // namespace

class CourseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Teachers plan from docs/course.md, so it must list each exercise in its chapter, with its current title and
    /// duration.
    void theCoursePageIsUpToDate()
    {
        QFile page(QString::fromStdString(lt::sourceFolder()) + QStringLiteral("/docs/course.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        const auto text = page.readAll();
        qsizetype at = 0;
        const auto next = [&](const std::string& line) {
            at = text.indexOf(line.c_str(), at);
            QVERIFY2(at >= 0, ("docs/course.md does not have, at its place: " + line).c_str());
        };
        const auto machine = halab::makeMachineHost();
        for (const auto& chapter :
            halab::lab::findCourse(machine->host().disk(), lt::sourceFolder() + "/labs").chapters) {
            next(". " + chapter.title + "\n");
            for (const auto& exercise : chapter.exercises)
                next("| " + exercise.title + " | " + std::to_string(exercise.minutes) + " |");
        }
    }

    /// Each track must fill the time that its title states, and docs/course.md must list its labs and minutes.
    void theWaysAddUp()
    {
        const std::map<std::string, int> minutesADay{{"hour", 60}, {"half-day", 4 * 60}, {"two-days", 7 * 60}};
        QFile page(QString::fromStdString(lt::sourceFolder()) + QStringLiteral("/docs/course.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        const auto text = page.readAll().toStdString();
        const auto machine = halab::makeMachineHost();
        const auto course = halab::lab::findCourse(machine->host().disk(), lt::sourceFolder() + "/labs");
        std::map<std::string, std::string> marks;
        int exercises = 0, challenges = 0;
        for (const auto& chapter : course.chapters) {
            QVERIFY2(chapter.endsWithChallenge, chapter.title.c_str());
            for (const auto& lab : chapter.exercises)
                marks[lab.id] = &lab == &chapter.exercises.back() ? "C" + std::to_string(++challenges)
                                                                  : std::to_string(++exercises);
        }
        QCOMPARE(halab::joined(course.awaited), std::string());
        QCOMPARE(course.ways.size(), minutesADay.size());
        std::size_t labs = 0;
        for (const auto& way : course.ways) {
            labs = 0;
            for (const auto& day : way.days) {
                int minutes = 0;
                std::vector<std::string> shown;
                for (const auto& item : day) {
                    minutes += item.minutes;
                    labs += item.lab.empty() ? 0 : 1;
                    shown.push_back(item.lab.empty() ? "*break*" : marks.at(item.lab));
                }
                const auto row = "| " + halab::joined(shown) + " | " + std::to_string(minutes) + " |";
                QVERIFY2(minutes <= minutesADay.at(way.id) && minutes * 10 >= minutesADay.at(way.id) * 9, row.c_str());
                QVERIFY2(text.find(row) != std::string::npos, ("docs/course.md does not have: " + row).c_str());
            }
        }
        QCOMPARE(labs, marks.size()); // the longest track includes every lab
    }

    void waysHaveTheLabsThatAreThere()
    {
        const Labs labs({"a", "b", "c"});
        labs.write("course.yaml",
            "halab: 1\nchapters:\n  - {title: A, exercises: [a, later], challenge: b}\n"
            "  - {title: B, exercises: [c], challenge: never}\nways:\n"
            "  - {id: one, title: One, discussion: 3, days: [[a, later, {break: 15}, b], [never, {break: 5}]]}\n"
            "  - {id: none, title: None, days: [[{break: 5}]]}\n");
        const auto course = labs.course();
        QVERIFY2(!course.mistake, course.mistake ? course.mistake->toString().c_str() : "");
        QCOMPARE(told(course), std::string("A: a b | B: c"));
        QVERIFY(course.chapters[0].endsWithChallenge && !course.chapters[1].endsWithChallenge);
        QCOMPARE(course.ways.size(), std::size_t{1});
        QCOMPARE(course.ways[0].days.size(), std::size_t{1});
        const auto each = std::to_string(course.chapters[0].exercises[0].minutes + 3);
        QCOMPARE(halab::joined(course.ways[0].days[0], " ",
                     [](const auto& item) { return item.lab + ":" + std::to_string(item.minutes); }),
            "a:" + each + " :15 b:" + each);
    }

    void theFileGivesThePlaces()
    {
        const Labs labs({"a", "b", "c", "e", "d"});
        labs.write("course.yaml", twoChapters);
        const auto course = labs.course();
        QVERIFY(!course.mistake);
        QCOMPARE(told(course), std::string("First: c a | Second: b | (others): d e"));
        QCOMPARE(course.chapters[1].needs, std::string("the first"));
        QCOMPARE(course.awaited, (std::vector<std::string>{"later", "never"}));
    }

    void withoutAFileAllStandTogether()
    {
        const Labs labs({"b", "a"});
        QCOMPARE(told(labs.course()), std::string("(others): a b"));
        QVERIFY(!labs.course().mistake);
        QCOMPARE(told(Labs().course()), std::string());
    }

    void aLabThatCannotBeReadKeepsItsPlace()
    {
        const Labs labs({"a", "b", "c"});
        labs.write("course.yaml", twoChapters);
        labs.write("c/lab.yaml", "halab: 1\n");
        QCOMPARE(told(labs.course()), std::string("First: c a | Second: b"));
        QVERIFY(!labs.course().chapters[0].exercises[0].error.empty());
    }

    void mistakes_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("complaint");
        const auto row = [](const char* name, const char* text, const char* complaint) {
            QTest::newRow(name) << text << complaint;
        };
        row("no YAML", "chapters: [", "course.yaml:");
        row("empty", "", "course.yaml:");
        row("another version", "halab: 2\nchapters: [{title: A, exercises: [a]}]\n",
            "course.yaml:1:8: format version 2 is not supported; use version 1");
        row("no chapters", "halab: 1\n", "chapters");
        row("chapters are no list", "halab: 1\nchapters: {title: A}\n",
            "course.yaml:2:11: “chapters” must be a list with at least one element");
        row("a misspelt key", "halab: 1\nchapters:\n  - {title: A, exercise: [a], exercises: [a]}\n",
            "course.yaml:3:16: unknown key “exercise” in a chapter");
        row("no title", "halab: 1\nchapters:\n  - exercises: [a]\n", "title");
        row("twice", "halab: 1\nchapters:\n  - {title: A, exercises: [a]}\n  - {title: B, exercises: [b, a]}\n",
            "course.yaml:4:31: the exercise “a” is listed twice");
        row("a challenge twice", "halab: 1\nchapters:\n  - {title: A, exercises: [a], challenge: a}\n",
            "course.yaml:3:43: the exercise “a” is listed twice");
        const auto way = [&](const char* name, const std::string& ways, const char* complaint) {
            row(name, ("halab: 1\nchapters: [{title: A, exercises: [a]}]\nways:\n" + ways).c_str(), complaint);
        };
        way("a way's lab in no chapter", "- {id: w, title: W, days: [[b]]}", "4:29: no chapter has the lab “b”");
        way("a day that is no list", "- {id: w, title: W, days: [a]}", "4:28: a day must be a list");
        way("a break of no time", "- {id: w, title: W, days: [[a, {break: 0}]]}", "from 1 to 240");
        way("a way twice", "- {id: w, title: W, days: [[a]]}\n- {id: w, title: V, days: [[a]]}", "5:3: the way “w”");
        row("a path", "halab: 1\nchapters:\n  - title: A\n    exercises: [../a]\n",
            "course.yaml:4:17: “../a” is not the name of a folder next to this file");
        row("a map for a name", "halab: 1\nchapters:\n  - title: A\n    exercises: [{a: b}]\n", "course.yaml:4:17: ");
    }
    /// The error has a location, and all exercises are still listed.
    void mistakes()
    {
        QFETCH(QString, text);
        QFETCH(QString, complaint);
        const Labs labs({"a", "b"});
        labs.write("course.yaml", text.toStdString());
        const auto course = labs.course();
        QVERIFY(course.mistake);
        const auto said = QString::fromStdString(course.mistake->toString());
        QVERIFY2(said.contains(complaint), qPrintable(said));
        QCOMPARE(told(course), std::string("(others): a b"));
    }

    void theFileIsAPlainFile()
    {
        const Labs labs({"a"});
        QVERIFY(QFile::link("/dev/zero", QString::fromStdString(labs.folder()) + "/course.yaml"));
        const auto course = labs.course();
        QVERIFY(course.mistake);
        QVERIFY2(
            course.mistake->message.find("is not a text file") != std::string::npos, course.mistake->message.c_str());
    }

    /// This also detects a misspelt lab name in course.yaml.
    void theProgramsOwnLabsAllHaveAPlace()
    {
        const auto machine = halab::makeMachineHost();
        const auto course = halab::lab::findCourse(machine->host().disk(), lt::sourceFolder() + "/labs");
        QVERIFY2(!course.mistake, course.mistake ? course.mistake->toString().c_str() : "");
        QVERIFY(course.chapters.size() >= 3);
        for (const auto& chapter : course.chapters) {
            QVERIFY2(!chapter.title.empty(),
                ("in no chapter of labs/course.yaml: " + chapter.exercises.front().folder).c_str());
            for (const auto& exercise : chapter.exercises)
                QCOMPARE(exercise.id, exercise.folder.substr(exercise.folder.rfind('/') + 1));
        }
        QCOMPARE(course.chapters[0].exercises[0].id, std::string("silence-sync"));
    }

    void whatASearchLooksInto()
    {
        const auto machine = halab::makeMachineHost();
        const auto lab =
            halab::lab::summarizeExercise(machine->host().disk(), lt::sourceFolder() + "/labs/silence-sync");
        QVERIFY(lab.says.find("silence") != std::string::npos);
        QVERIFY(lab.configuration.find("cluster.peer") != std::string::npos);
        QVERIFY(lab.configuration.find("receivers:") != std::string::npos);
    }

    /// The topology thumbnail on the start page uses these counts.
    void anAppIsNoReceiver()
    {
        const auto machine = halab::makeMachineHost();
        const auto lab = halab::lab::summarizeExercise(machine->host().disk(), lt::sourceFolder() + "/labs/ill-pager");
        QCOMPARE(lab.nodes.at(halab::lab::NodeKind::Receiver), 1);
        QCOMPARE(lab.nodes.at(halab::lab::NodeKind::Target), 3);
    }
};

HALAB_TEST(CourseTest, "course")
#include "course_test.moc"
