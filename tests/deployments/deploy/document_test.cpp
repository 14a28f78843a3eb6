#include "deploy/sources/source.h"
#include "support/registry.h"

using namespace halab;

namespace {

/// Appends every scalar below `node` to `out` as "LINE:COLUMN text".
void collectScalars(const yaml::Node& node, std::vector<std::string>& out)
{
    if (node.kind == yaml::Node::Kind::Scalar)
        out.push_back(std::to_string(node.line) + ":" + std::to_string(node.column) + " " + node.scalar);
    for (const auto& item : node.items)
        collectScalars(item, out);
    for (const auto& member : node.members) {
        collectScalars(member.key, out);
        collectScalars(member.value, out);
    }
}

std::vector<std::string> scalarsWithLocations(const deploy::SourceDocument& document)
{
    if (document.root == nullptr)
        return {"no YAML"};
    std::vector<std::string> out;
    collectScalars(*document.root, out);
    return out;
}

} // namespace

/// Tests source locations of YAML that is embedded as a string in other YAML, as in a ConfigMap. Locations must refer
/// to the outer file, which is the file that the user can open.
class DocumentTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void embeddedDocumentKeepsOuterLocations_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("first");
        QTest::newRow("literal") << "data:\n  a.yml: |\n    x:\n      y: 1\n"
                                 << "3:5 x";
        QTest::newRow("kept line ends") << "data:\n  a.yml: |+\n    x: 1\n\n"
                                        << "3:5 x";
        QTest::newRow("blank lines first") << "data:\n  a.yml: |\n\n\n    x: 1\n"
                                           << "5:5 x";
        QTest::newRow("its own indent") << "data:\n  a.yml: |2\n      x: 1\n"
                                        << "3:7 x";
        QTest::newRow("an anchor and a tag") << "data:\n  a.yml: &a !!str |\n    x: 1\n"
                                             << "3:5 x";
        QTest::newRow("letters of two bytes") << "data:\n  äöü: |\n    x: 1\n"
                                              << "3:5 x";
        QTest::newRow("quoted") << "data:\n  a.yml: \"x:\\n  y: 1\"\n"
                                << "2:10 x";
        QTest::newRow("folded") << "data:\n  a.yml: >\n    {x: 1}\n"
                                << "2:10 x";
        QTest::newRow("an alias") << "data:\n  a.yml: &a |\n    x: 1\n  b.yml: *a\n"
                                  << "3:5 x";
    }
    void embeddedDocumentKeepsOuterLocations()
    {
        QFETCH(QString, file);
        QFETCH(QString, first);
        const auto outer = deploy::makeDocument(file.toStdString(), {.file = "f", .line = 1, .column = 1});
        QVERIFY(outer.root != nullptr);
        const auto& data = outer.root->members.front().value;
        const auto inner = deploy::embeddedDocument(outer, data.members.back().value);
        QCOMPARE(scalarsWithLocations(inner).front(), first.toStdString());
    }

    // Embedding can be several levels deep. For example, a HelmRelease embeds a configuration as text, and that
    // configuration embeds another document.
    void nestedDocumentsKeepOuterLocations()
    {
        const auto outer =
            deploy::makeDocument("a: |\n  b: |\n    c: |\n      d: 1\n", {.file = "f", .line = 11, .column = 1});
        const auto value = [](const deploy::SourceDocument& document) { return document.root->members.front().value; };
        const auto b = deploy::embeddedDocument(outer, value(outer));
        const auto c = deploy::embeddedDocument(b, value(b));
        const auto d = deploy::embeddedDocument(c, value(c));
        QCOMPARE(scalarsWithLocations(d), (std::vector<std::string>{"14:7 d", "14:10 1"}));
        QCOMPARE(d.location.line, 14);
        QCOMPARE(d.location.column, 7);
    }

    void splitsMultiDocumentFile()
    {
        deploy::DeploymentInput input;
        input.files["m.yml"] = "# first\n---\na: 1\n--- # nothing\n---\nb: |\n  --- no marker\n---\n%no: YAML: [\n";
        const auto& documents = deploy::documentsOf(input, "m.yml");
        QCOMPARE(documents.size(), std::size_t{3});
        QCOMPARE(scalarsWithLocations(documents[0]), (std::vector<std::string>{"3:1 a", "3:4 1"}));
        QCOMPARE(scalarsWithLocations(documents[1]).front(), std::string("6:1 b"));
        QVERIFY(documents[2].root == nullptr);
        QCOMPARE(deploy::documentOf(input, "m.yml").text, input.files["m.yml"]);
        QVERIFY(!deploy::documentOf(input, "other.yml").known);
    }
};

HALAB_TEST(DocumentTest, "document")
#include "document_test.moc"
