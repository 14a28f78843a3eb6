// Tests that alert, silence and notification events are read only through the typed fields of tracking/event_fields.h.

#include "support/registry.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>

class EventFieldsTest : public QObject {
    Q_OBJECT

    /// Returns the names of the fields of alert, silence and notification events, as host/vocabulary.h lists them.
    static QStringList alertingFieldNames()
    {
        return QStringLiteral("age alertname alerts answer attempt attempts body by bytes comment content_type "
                              "created_by ends entry_ahead error fingerprint fingerprints firing firing_alerts "
                              "firing_names from group group_wait id inhibited_by inhibitors instance instances "
                              "integration interval labels matchers method no_entry other_alerts_at outcome peer "
                              "position reason_told receiver remark resolved resolved_alerts resolved_names service "
                              "silences start_delay starts state status title to unsaved until url valid_for value "
                              "wait why")
            .split(u' ');
    }

    /// Returns true for the sources that do not know the names of the fields that they read.
    static bool mayComputeFieldNames(const QString& path)
    {
        static const QStringList paths{// They print all fields.
            "app/cli/console/log_command.cpp", "app/cli/log_printer.cpp", "app/gui/inspector/pages/log_page.cpp",
            "app/gui/session/event_text.cpp", "engine/deployments/observe/watch/watch_text.cpp",
            // The names come from a lab's file, or from the placeholders of a translated text.
            "engine/labs/lab/evidence/evidence.cpp", "engine/labs/lab/words/event_text.cpp",
            // They read only events about configurations and checks.
            "engine/labs/lab/predicates/in_use.cpp", "engine/labs/lab/recording/regrader.cpp"};
        return paths.contains(path);
    }

    /// Returns each forbidden read in the source `text`, with its file and line.
    static QStringList findUntypedReads(const QString& path, const QString& text)
    {
        // A call of field() with two arguments writes JSON.
        static const QRegularExpression read(
            R"re((?:\.|->)field(?:(?:Text|Integer|Number|Bool)\(\s*(?:"(\w+)")?|\(\s*(?:"(\w+)"|[\w:.]+)\s*\)))re");
        static const QStringList owners{"engine/core/", "engine/servers/", "engine/labs/tracking/"};
        QStringList out;
        if (std::ranges::any_of(owners, [&](const QString& owner) { return path.startsWith(owner); }))
            return out;
        for (const auto& match : read.globalMatch(text)) {
            const QString name = match.captured(1) + match.captured(2);
            if (name.isEmpty() ? !mayComputeFieldNames(path) : alertingFieldNames().contains(name))
                out << QStringLiteral("%1:%2: %3")
                           .arg(path, QString::number(text.left(match.capturedStart()).count(u'\n') + 1),
                               match.captured());
        }
        return out;
    }

private Q_SLOTS:
    void sourcesUseTypedFields()
    {
        const QString root = qEnvironmentVariable("HALAB_SOURCE_DIR");
        if (root.isEmpty())
            QSKIP("HALAB_SOURCE_DIR is not set");
        int fileCount = 0;
        QStringList reads;
        for (const auto* folder : {"/engine", "/app"}) {
            QDirIterator walk(root + folder, {"*.h", "*.cpp"}, QDir::Files, QDirIterator::Subdirectories);
            for (; walk.hasNext(); ++fileCount) {
                QFile file(walk.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                reads << findUntypedReads(file.fileName().mid(root.size() + 1), QString::fromUtf8(file.readAll()));
            }
        }
        QVERIFY(fileCount > 50);
        QVERIFY2(reads.isEmpty(), qPrintable("Use tracking/event_fields.h:\n" + reads.join(u'\n')));
    }

    void tellsForbiddenReadsFromOthers_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isForbidden");
        const auto row = [](const char* path, const char* text, bool isForbidden) {
            QTest::addRow("%s: %s", path, text) << path << text << isForbidden;
        };
        row("app/gui/x.cpp", R"(event.fieldText("group"))", true);
        row("app/gui/x.cpp", "event.fieldNumber(\n    \"wait\")", true);
        row("engine/labs/lab/x.cpp", R"(flush->fieldInteger("firing", 1))", true);
        row("engine/deployments/verdict/x.cpp", R"(event.field("start_delay") != nullptr)", true);
        row("engine/labs/lab/x.cpp", R"(event.fieldText(isAlert ? "labels" : "group"))", true);
        row("engine/labs/lab/x.cpp", "event.field(key)", true);
        row("app/cli/log_printer.cpp", R"(event.fieldBool("no_entry"))", true);
        row("app/cli/log_printer.cpp", "event.fieldText(key)", false);
        row("app/gui/x.cpp", R"(field::group(event) + event.fieldText("step"))", false);
        row("app/cli/x.cpp", R"(out.field("group", name).field(key, value))", false);
        row("engine/labs/tracking/x.cpp", R"(event.fieldText("group"))", false);
    }
    void tellsForbiddenReadsFromOthers()
    {
        QFETCH(const QString, path);
        QFETCH(const QString, text);
        QTEST(!findUntypedReads(path, text).isEmpty(), "isForbidden");
    }
};

HALAB_TEST(EventFieldsTest, "event_fields")
#include "event_fields_test.moc"
