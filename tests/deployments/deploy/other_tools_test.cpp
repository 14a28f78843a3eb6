// Tests the message that is shown if no server is found. For files of an unsupported tool, such as Terraform or
// Ansible, the message must say that HA Lab does not read them.

#include "deploy/sources/other_tools.h"
#include "support/registry.h"

#include <QtTest>

class OtherToolsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void explainsUnsupportedTool_data()
    {
        QTest::addColumn<std::string>("name");
        QTest::addColumn<std::string>("text");
        QTest::addColumn<std::string>("expectedText");
        const auto row = [](const char* name, const char* text, const char* expected) {
            QTest::newRow(name) << std::string(name) << std::string(text) << std::string(expected);
        };
        row("alertmanager.nomad", "", "alertmanager.nomad: HA Lab does not read Nomad.");
        row("jobs/alertmanager.hcl", "job \"alertmanager\" {}", "does not read Nomad");
        row("main.tf", "chart = \"prometheus\"", "main.tf: HA Lab does not read Terraform");
        row("site.yml", "- hosts: monitoring\n  roles: [prometheus]\n", ".yml: HA Lab does not read Ansible");
        row("group_vars/all.yml", "prometheus_version: 3\n", ".yml: HA Lab does not read Ansible");
        row("host.nix", "{ services.prometheus.enable = true; }", "host.nix: HA Lab does not read NixOS");
        row("site.pp", "include prometheus::server", "site.pp: HA Lab does not read Puppet");
        row("main.libsonnet", "{ prometheus: {} }", "that it renders, or the running servers");
        row("Vagrantfile", "a\nsh 'alertmanager --cluster.peer=b:9094'\n", "Vagrantfile:2: This looks like the start");
        const char* genericMessage = "no file here describes a Prometheus or an Alertmanager";
        row("notes.txt", "hosts: none\n", genericMessage);
        row("network.tf", "", genericMessage);
        row("pipeline.yaml",
            "apiVersion: tekton.dev/v1\nkind: Pipeline\nspec: {hosts: [prometheus], tasks: [{name: build}]}\n",
            genericMessage);
    }
    static void explainsUnsupportedTool()
    {
        QFETCH(std::string, name);
        QFETCH(std::string, text);
        QFETCH(std::string, expectedText);
        // Add unrelated files that sort first by name.
        const std::map<std::string, std::string> files{
            {"a.tf", "bucket = 1"}, {"a/roles/ceph.yml", "a: b\n"}, {name, text}};
        const auto message = halab::deploy::explainNoServers(halab::deploy::readDeployment(files));
        QVERIFY2(message.contains(expectedText), message.c_str());
    }
};

HALAB_TEST(OtherToolsTest, "other_tools")
#include "other_tools_test.moc"
