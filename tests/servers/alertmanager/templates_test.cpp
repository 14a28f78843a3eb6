#include "alertmanager/notify/templates.h"

#include "base/rfc3339.h"
#include "host/simulated/disk.h"
#include "support/registry.h"

using namespace halab;
using alertmanager::Templates;

/// The templates of notifications: what users add in files, and what they can say about a group.
class TemplatesTest : public QObject {
    Q_OBJECT

    static gotemplate::Value data(const alertmanager::Traits& traits = alertmanager::defaultRelease())
    {
        auto alert = std::make_shared<alertmanager::Alert>();
        alert->labels.set("alertname", "Down");
        alert->labels.set("job", "web");
        alert->annotations = alertmanager::Annotations{{"summary", "It is <down>"}};
        alert->startsAt = parseRfc3339("2024-02-03T04:05:06Z").value();
        return alertmanager::templateData({"team.a", "{}", alert->labels, "http://am:9093"}, {alert},
            parseRfc3339("2024-02-03T05:05:06Z").value().instant, traits);
    }

    static QString shown(const Result<std::string>& result)
    {
        return QString::fromStdString(result ? *result : "error " + result.error().message);
    }

    static QString loaded(const std::map<std::string, std::string>& files, const std::vector<std::string>& globs,
        const std::string& text)
    {
        simulated::MemoryDisk disk(files);
        const auto templates = Templates::load(disk, globs, "/etc/am", {alertmanager::defaultRelease(), {}});
        if (!templates)
            return QString::fromStdString("error " + templates.error().message);
        return shown((*templates)->text(text, data()));
    }

private Q_SLOTS:
    void packedAnnotationsKeepEmptyAndLongTexts()
    {
        const alertmanager::Annotations all{{"", "a"}, {"empty", ""}, {"long", std::string(300, 'x')}, {"z", ""}};
        QVERIFY(alertmanager::PackedAnnotations(all).toMap() == all);
        QVERIFY(alertmanager::PackedAnnotations().toMap().empty());
    }

    void whatTheySeeOfAGroup_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* text, const char* expected) {
            QTest::addRow("%s", text) << QString(text) << QString(expected);
        };
        row("{{ .Receiver }} {{ .Status }} {{ .ExternalURL }}", "team\\.a firing http://am:9093");
        row("{{ .GroupLabels }} {{ .CommonAnnotations.summary }}", "map[alertname:Down job:web] It is <down>");
        row("{{ range .CommonLabels.SortedPairs }}{{ .Name }}={{ .Value }};{{ end }}", "alertname=Down;job=web;");
        row("{{ (.CommonLabels.Remove (stringSlice \"job\")).Names | join \",\" }}", "alertname");
        row("{{ len .Alerts.Firing }} {{ len .Alerts.Resolved }}", "1 0");
        row("{{ (index .Alerts 0).StartsAt.Format \"15:04 Jan 2\" }}", "04:05 Feb 3");
        row("{{ (index .Alerts 0).EndsAt.IsZero }} {{ (index .Alerts 0).StartsAt.Add 60000000000 }}",
            "true 2024-02-03 04:06:06 +0000 UTC");
        row("{{ \"a b\" | title }} {{ match \"^D\" .CommonLabels.alertname }} {{ reReplaceAll \"(D)o\" \"$1-\" \"Down\" }}",
            "A B true D-wn");
        row("{{ .CommonLabels.nope }}|{{ .Nope }}",
            "error template: :1:28: executing \"\" at <.Nope>: can't evaluate field Nope in type *template.Data");
        row("{{ toJson . }}", "error template: :1: function \"toJson\" not defined: it is known since 0.30, start with --like=0.33");
    }
    void whatTheySeeOfAGroup()
    {
        QFETCH(QString, text);
        const auto templates = Templates::defaults({alertmanager::defaultRelease(), {}});
        // The second time it is parsed already.
        QTEST(shown(templates->text(text.toStdString(), data())), "expected");
        QTEST(shown(templates->text(text.toStdString(), data())), "expected");
    }

    /// What later releases bring; the time is an hour after the alert began.
    void laterFunctions_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* text, const char* expected) {
            QTest::addRow("%s", text) << QString(text) << QString(expected);
        };
        row("{{ (index .Alerts 0).StartsAt | since | humanizeDuration }}", "59m 0s");
        row("{{ now.Sub (index .Alerts 0).StartsAt }}", "59m0s");
        row("{{ (index .Alerts 0).StartsAt | tz \"Europe/Berlin\" | date \"15:04 MST -0700\" }}", "05:05 CET +0100");
        row("{{ (index .Alerts 0).StartsAt | tz \"Europe/Atlantis\" }}",
            "error template: :1:32: executing \"\" at <tz \"Europe/Atlantis\">: error calling tz: unknown time zone "
            "Europe/Atlantis");
        row("{{ .CommonLabels }}|{{ .CommonLabels.SortedPairs }}", "alertname=Down, job=web|alertname=Down, job=web");
        row("{{ .GroupLabels | toJson }} {{ list 1 \"a\" nil | toJson }}", "{\"alertname\":\"Down\",\"job\":\"web\"} [1,\"a\",null]");
        row("{{ $l := append (list 1) 2 3 }}{{ len $l }}{{ with dict \"a\" $l }}{{ index .a 2 }}{{ end }}", "33");
        row("{{ dict \"a\" }}",
            "error template: :1:3: executing \"\" at <dict \"a\">: error calling dict: dict requires an even number of arguments");
        row("[{{ \" a b\\n\" | trimSpace }}] {{ urlUnescape \"a%20b+c\" }}", "[a b] a b c");
        row("{{ urlUnescape \"a%2\" }}",
            "error template: :1:3: executing \"\" at <urlUnescape \"a%2\">: error calling urlUnescape: invalid URL escape \"%2\"");
        row("{{ .NotificationReason }}", "unknown");
        row("{{ template \"jira.default.priority\" . }}.{{ template \"slack.default.color\" . }}", ".danger");
    }
    void laterFunctions()
    {
        QFETCH(QString, text);
        const auto& traits = *alertmanager::findRelease("0.33");
        const auto now = parseRfc3339("2024-02-03T05:04:06Z").value().instant;
        const auto templates = Templates::defaults({traits, [now] { return now; }});
        QTEST(shown(templates->text(text.toStdString(), data(traits))), "expected");
    }

    void safeUrlsKeepTheirScheme()
    {
        const auto templates = Templates::defaults({*alertmanager::findRelease("0.33"), {}});
        const auto page = [&](const char* text) { return shown(templates->html(text, data())); };
        QCOMPARE(page("<a href=\"{{ \"tel:1&2\" }}\">"), QString("<a href=\"#ZgotmplZ\">"));
        QCOMPARE(page("<a href=\"{{ \"tel:1&2\" | safeUrl }}\">"), QString("<a href=\"tel:1&amp;2\">"));
    }

    void filesAddAndReplace()
    {
        const std::map<std::string, std::string> files{
            {"/etc/am/t/a.tmpl", "{{ define \"mine\" }}A {{ template \"other\" . }}{{ end }}"},
            {"/etc/am/t/b.tmpl", "{{ define \"other\" }}{{ .Status }}{{ end }}{{ define \"__subject\" }}S{{ end }}"},
            {"/etc/am/x/y/c.tmpl", "{{ define \"mine\" }}C{{ end }}"}};
        QCOMPARE(loaded(files, {"t/*.tmpl"}, "{{ template \"mine\" . }}"), QString("A firing"));
        // The later file is right, and the default templates are built of what can be replaced.
        QCOMPARE(loaded(files, {"t/*.tmpl", "/etc/am/x/*/c.tmpl"}, "{{ template \"mine\" . }}"), QString("C"));
        QCOMPARE(loaded(files, {"t/b.tmpl"}, "{{ template \"slack.default.title\" . }}"), QString("S"));
        QCOMPARE(loaded(files, {"none/*.tmpl"}, "{{ template \"mine\" . }}"),
            QString("error template: :1:12: executing \"\" at <{{template \"mine\" .}}>: template \"mine\" not defined"));
    }

    void errorsNameTheFile()
    {
        const std::map<std::string, std::string> files{
            {"/etc/am/bad.tmpl", "x\n{{ .Status"}, {"/etc/am/late.tmpl", "{{ define \"late\" }}\n {{ .Nope }}{{ end }}"}};
        QCOMPARE(loaded(files, {"bad.tmpl"}, "x"), QString("error template: bad.tmpl:2: unclosed action"));
        QCOMPARE(loaded(files, {"late.tmpl"}, "{{ template \"late\" . }}"),
            QString("error template: late.tmpl:2:4: executing \"late\" at <.Nope>: can't evaluate field Nope in type "
                    "*template.Data"));
        QCOMPARE(loaded(files, {"[a.tmpl"}, "x"), QString("error syntax error in pattern"));
    }

    void asHtmlItIsEscaped()
    {
        const auto templates = Templates::defaults({alertmanager::defaultRelease(), {}});
        QCOMPARE(shown(templates->html("<b>{{ .CommonAnnotations.summary }}</b>", data())),
            QString("<b>It is &lt;down&gt;</b>"));
        QCOMPARE(shown(templates->html("", data())), QString());
        const auto mail = shown(templates->html("{{ template \"email.default.html\" . }}", data()));
        QVERIFY(mail.contains("summary = It is &lt;down&gt;<br style=\"margin: 0;"));
        QVERIFY(mail.trimmed().startsWith("<!DOCTYPE html") && mail.trimmed().endsWith("</html>"));
    }
};

HALAB_TEST(TemplatesTest, "templates")
#include "templates_test.moc"
