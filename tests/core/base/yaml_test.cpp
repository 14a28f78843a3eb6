#include "base/yaml.h"
#include "support/registry.h"

using namespace halab;

/// The strict reader: what Go's yaml package accepts, and its words for what it does not.
class YamlTest : public QObject {
    Q_OBJECT

private:
    static yaml::Node loaded(std::string_view text, yaml::Dialect dialect = yaml::Dialect::GoV2)
    {
        auto node = yaml::load(text, "c.yml", dialect);
        if (!node)
            qWarning("%s", node.error().toString().c_str());
        return node ? std::move(*node) : yaml::Node{};
    }

private Q_SLOTS:
    void aDocumentIsATreeWithPositions()
    {
        const auto root = loaded("route:\n  receiver: r # here\nreceivers:\n- name: \"5\"\n- name: 5\n");
        QCOMPARE(root.members.size(), 2U);
        const auto* receiver = root.find("route")->find("receiver");
        QCOMPARE(receiver->scalar, "r");
        QCOMPARE(receiver->line, 2);
        QCOMPARE(receiver->column, 13);
        const auto& names = root.find("receivers")->items;
        QVERIFY(names[0].find("name")->quoted);
        QVERIFY(!names[1].find("name")->quoted);
        QVERIFY(root.find("absent") == nullptr);
    }

    void emptyDocumentsAreNull()
    {
        for (const auto* text : {"", "  \n", "# nothing\n", "~", "---\n"})
            QVERIFY2(loaded(text).isNull(), text);
    }

    void anchorsAndMergeKeysAreResolved()
    {
        const auto root = loaded("base: &b {a: 1, b: 2}\nuse:\n  <<: *b\n  b: 3\nlist: [*b, *b]\n", yaml::Dialect::Yaml11);
        const auto* use = root.find("use");
        QCOMPARE(use->members.size(), 2U);
        QCOMPARE(use->find("a")->scalar, "1");
        QCOMPARE(use->find("b")->scalar, "3"); // what the map says itself wins
        QCOMPARE(root.find("list")->items.size(), 2U);
    }

    void syntaxErrors_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("message");
        const auto row = [](const char* name, const char* text, const char* message) {
            QTest::newRow(name) << QString::fromUtf8(text) << QString::fromUtf8(message);
        };
        row("map value inside a plain text", "a: b: c\n", "yaml: mapping values are not allowed in this context");
        row("the same further down", "a: 1\nb: 2\nx: y: z\n", "yaml: line 3: mapping values are not allowed in this context");
        row("open double quote", "a: 1\nb: \"b", "yaml: line 2: found unexpected end of stream");
        row("open single quote", "a: 1\nb: 'b\n c: d", "yaml: line 3: found unexpected end of stream");
        row("open list", "a: 1\nb: 2\nfoo: [a, b\n", "yaml: line 3: did not find expected ',' or ']'");
        row("open map", "a: 1\nb: 2\nfoo: {a: b\n", "yaml: line 3: did not find expected ',' or '}'");
        row("tab", "a: 1\nb:\n- name: r\n\tfoo: 3\n", "yaml: line 4: found a tab character that violates indentation");
        row("unknown anchor", "a: 1\nfoo: *x\n", "yaml: unknown anchor 'x' referenced");
        row("anchor within itself", "foo: &a [*a]\n", "yaml: anchor 'a' value contains itself");
        row("reserved character", "a: 1\nfoo: @x\n", "yaml: line 2: found character that cannot start any token");
        row("escape", "a: 1\nfoo: \"\\q\"\n", "yaml: line 2: found unknown escape character");
        row("less indented list", "a: 1\nfoo:\n  - a\n - b\n", "yaml: line 3: did not find expected key");
        row("less indented map", "a: 1\nfoo:\n  a: b\n c: d\n", "yaml: line 3: did not find expected key");
        row("list among keys", "a: 1\n- b\n", "yaml: line 1: did not find expected key");
        row("end of a list that is none", "a: 1\nb: ]\n", "yaml: line 1: did not find expected node content");
        row("open tag", "a: 1\nb: !<x\n", "yaml: line 2: did not find the expected '>'");
        row("number of a character", "a: 1\nb: \"\\u12zz\"\n", "yaml: line 2: did not find expected hexdecimal number");
        row("text among keys", "a: 1\nfoo\n", "yaml: line 3: could not find expected ':'");
        row("question mark in a flow list", "a: 1\nb: [x?y]\n", "yaml: line 1: did not find expected ',' or ']'");
        row("other version", "%YAML 1.2\n---\na: 1\n", "yaml: found incompatible YAML document");
        row("tag that does not fit", "a: !!int x\n", "yaml: cannot decode !!str `x` as a !!int");
        row("merge of a number", "a:\n  <<: [5]\n", "yaml: map merge requires map or sequence of maps as the value");
        row("control character", "a: \x01\n", "yaml: control characters are not allowed");
    }

    void syntaxErrors()
    {
        QFETCH(QString, text);
        QFETCH(QString, message);
        const auto node = yaml::load(text.toStdString(), "c.yml", yaml::Dialect::GoV2);
        QVERIFY(!node);
        QCOMPARE(QString::fromStdString(node.error().message), message);
        QCOMPARE(node.error().file, "c.yml");
    }

    void invalidUtf8IsRefused()
    {
        const auto node = yaml::load("a: \xff\n", "c.yml", yaml::Dialect::GoV2);
        QVERIFY(!node);
        QCOMPARE(node.error().message, "yaml: invalid leading UTF-8 octet");
    }

    void bombsAreRefused()
    {
        QVERIFY(!yaml::load(std::string(300, '['), "c.yml", yaml::Dialect::GoV2));
        // Nine lists of nine aliases each would be 9^9 nodes.
        std::string text = "a0: &a0 [x, x, x, x, x, x, x, x, x]\n";
        for (int i = 1; i < 9; ++i) {
            const auto alias = "*a" + std::to_string(i - 1);
            text += "a" + std::to_string(i) + ": &a" + std::to_string(i) + " [" + alias;
            for (int n = 1; n < 9; ++n)
                text += ", " + alias;
            text += "]\n";
        }
        const auto bomb = yaml::load(text, "c.yml", yaml::Dialect::GoV2);
        QVERIFY(!bomb);
        QCOMPARE(bomb.error().kind, ErrorKind::Limit);
    }

    /// yaml.v2: what a merged map says is read where its key stands, in full, and into the same value.
    void version2ReadsMergedMapsInPlace_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("read");
        const auto row = [](const char* name, const char* text, const char* read) {
            QTest::newRow(name) << QString(text) << QString(read);
        };
        row("above a field", "<<: {name: a, list: [1]}\nname: b", "name=a list=1 name=b ");
        row("below a field", "name: b\n<<: {name: a}", "name=b name=a ");
        row("a list: earlier ones win", "<<: [{name: a}, {name: b}]\n", "name=b name=a ");
        row("two of them", "<<: {name: a}\nlist: [1]\n<<: {name: b}\n", "name=a list=1 name=b ");
        row("within each other", "<<: {name: a, <<: {name: b}}\nname: c", "name=a name=b name=c ");
        row("in quotes it is a name", "'<<': {name: a}\n", "line 1: field << not found in type T");
        row("unknown within", "name: a\n<<:\n  foo: b\n", "name=a line 3: field foo not found in type T");
        row("twice within", "<<: {name: a, name: b}\n", "name=a line 1: field name already set in type T");
        row("twice beside", "<<: {name: a}\nname: b\nname: c\n", "name=a name=b line 3: field name already set in type T");
    }

    void version2ReadsMergedMapsInPlace()
    {
        QFETCH(QString, text);
        QFETCH(QString, read);
        const auto root = yaml::load(text.toStdString(), "c.yml", yaml::Dialect::GoV2);
        QVERIFY(root);
        std::string found;
        yaml::Complaints complaints("c.yml");
        yaml::Map map(*root, "T", complaints);
        map.read("name", [&](const yaml::Node& node) { found += "name=" + node.scalar + " "; });
        map.read("list", [&](const yaml::Node& node) { found += "list=" + node.items.at(0).scalar + " "; });
        map.finish();
        for (const auto& one : complaints.all())
            found += "line " + std::to_string(one.line) + ": " + one.message;
        QCOMPARE(QString::fromStdString(found), read);
    }

    void version3HasOneMergeKeyAMap()
    {
        const auto twice = yaml::load("a: {x: 1}\nb:\n  <<: {x: 1}\n  <<: {y: 1}\n", "r.yml", yaml::Dialect::GoV3);
        QVERIFY(!twice);
        QCOMPARE(twice.error().message,
            "yaml: unmarshal errors:\n  line 4: mapping key \"<<\" already defined at line 3");
    }

    /// The complaint is about the value, which stands at its anchor.
    void anAliasKnowsBothPlaces()
    {
        const auto root = loaded("a: &a [1]\nb:\n  c: *a\n");
        const auto& value = *root.find("b")->find("c");
        QCOMPARE(value.line, 3);
        yaml::Complaints complaints("c.yml");
        yaml::toString(value, complaints);
        QCOMPARE(complaints.all().at(0).line, 1);
    }

    void textsEndAndBreakInManyWays_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<int>("line"); // of the last member's key
        const auto row = [](const char* name, const QByteArray& text, int line) { QTest::newRow(name) << text << line; };
        row("no end of the last line", "a: 1\nb:", 2);
        row("blanks behind it", "a: 1\nb:  ", 2);
        row("Windows", "a: 1\r\nb:\r\n", 2);
        row("old Macintosh", "a: 1\rb:\r", 2);
        row("next line", "a: 1\xc2\x85" "b:\xc2\x85", 2);
        row("line separator", "a: 1\xe2\x80\xa8" "b:", 2);
        row("tab before the end", "a: 1\t\nb:\t", 2);
        row("end of the document", "a: 1\nb:\n...\n", 2);
        row("another document", "---\na: 1\nb:\n---\nc: [", 3);
        row("comments", "# x\na: 1 # y\nb: # z", 3);
        row("byte-order mark", "\xef\xbb\xbf" "a: 1\nb:", 2);
    }

    void textsEndAndBreakInManyWays()
    {
        QFETCH(QByteArray, text);
        QFETCH(int, line);
        const auto root = loaded(text.toStdString());
        QCOMPARE(root.members.size(), 2U);
        QCOMPARE(root.find("a")->scalar, "1");
        QVERIFY(root.find("b")->isNull());
        QCOMPARE(root.members[1].key.line, line);
        QCOMPARE(root.members[1].key.column, 1);
    }

    /// What a redirect of Windows' PowerShell writes, and its big-endian sibling.
    void utf16IsRead_data()
    {
        QTest::addColumn<bool>("isBigEndian");
        QTest::newRow("little-endian") << false;
        QTest::newRow("big-endian") << true;
    }

    static std::string utf16(const QString& text, bool isBigEndian)
    {
        std::string out;
        for (const auto unit : QString(QChar(0xFEFF) + text)) {
            const auto low = static_cast<char>(unit.unicode() & 0xff), high = static_cast<char>(unit.unicode() >> 8);
            out += isBigEndian ? std::string{high, low} : std::string{low, high};
        }
        return out;
    }

    void utf16IsRead()
    {
        QFETCH(bool, isBigEndian);
        const auto root = loaded(utf16("a: é€😀 # ü\r\nü: {x: 1, y: 2}\r\n", isBigEndian));
        QCOMPARE(root.find("a")->scalar, "é€😀");
        const auto& y = root.find("ü")->members[1].key;
        QCOMPARE(y.line, 2);
        QCOMPARE(y.column, 11); // in characters

        auto cut = utf16("a: 1", isBigEndian);
        cut.pop_back();
        const auto broken = yaml::load(cut, "c.yml", yaml::Dialect::GoV2);
        QVERIFY(!broken);
        QCOMPARE(broken.error().message, "yaml: incomplete UTF-16 character");
        const auto unmarked = yaml::load(utf16("a: 1", isBigEndian).substr(2), "c.yml", yaml::Dialect::GoV2);
        QVERIFY(!unmarked);
        QCOMPARE(unmarked.error().message, "yaml: control characters are not allowed");
    }

    /// Labs are ours, and yaml-cpp reads them.
    void labsAreReadHoweverTheyAreSaved_data()
    {
        QTest::addColumn<QByteArray>("text");
        const auto row = [](const char* name, const QByteArray& text) { QTest::newRow(name) << text; };
        row("as it should be", "a: 1\nb: {c: ü}\n");
        row("no end of the last line", "a: 1\nb: {c: ü}");
        row("Windows", "a: 1\r\nb: {c: ü}\r\n");
        row("byte-order mark", "\xef\xbb\xbf" "a: 1\nb: {c: ü}\n");
        row("UTF-16", QByteArray::fromStdString(utf16("a: 1\nb: {c: ü}\n", false)));
        row("big-endian", QByteArray::fromStdString(utf16("a: 1\nb: {c: ü}\n", true)));
    }

    void labsAreReadHoweverTheyAreSaved()
    {
        QFETCH(QByteArray, text);
        const auto root = loaded(text.toStdString(), yaml::Dialect::Yaml11);
        QCOMPARE(root.members.size(), 2U);
        const auto* c = root.find("b")->find("c");
        QVERIFY(c);
        QCOMPARE(c->scalar, "ü");
        QCOMPARE(c->line, 2);
        QCOMPARE(c->column, 8);
    }

    void whatIsNoLabIsRefused_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("line");
        QTest::newRow("a quote without an end") << "a: 1\nb: \"c\n" << 2;
        QTest::newRow("a text among keys") << "a: 1\nfoo\nb: 2\n" << 3;
        QTest::newRow("an open list") << "a: 1\nb: [c\n" << 2;
        QTest::newRow("an unknown anchor") << "a: 1\nb: *c\n" << 2;
        QTest::newRow("a tab before an item") << "a:\n\t- b\n" << 2;
        QTest::newRow("a tab before a key") << "a:\n\tb: 1\n" << 2;
        QTest::newRow("a tab after spaces") << "a:\n  b:\n  \tc: 1\n" << 3;
        QTest::newRow("a tab after a value") << "a:\n  b: 1\n\tc: 1\n" << 3;
        QTest::newRow("a tab before a text") << "a: |\n\tb\n" << 2;
        QTest::newRow("a deep one") << QString(300, u'[') << 1;
    }

    void whatIsNoLabIsRefused()
    {
        QFETCH(QString, text);
        QFETCH(int, line);
        const auto root = yaml::load(text.toStdString(), "lab.yaml");
        QVERIFY(!root);
        QCOMPARE(root.error().line, line);
        QCOMPARE(root.error().message.ends_with("with a tab; use spaces"), text.contains(u'\t'));
    }

    /// As the originals read it: the colon is a part of the text.
    void aColonBeforeAComma()
    {
        const auto root = loaded("ü: {regex: (.*):, it's:, last: x:}\nb: [host:]\n");
        const auto& map = *root.find("ü");
        QCOMPARE(map.find("regex")->scalar, "(.*):");
        QVERIFY(map.find("it's:"));
        QCOMPARE(map.find("last")->scalar, "x:");
        QCOMPARE(root.find("b")->items.at(0).scalar, "host:");
    }

    /// Small files that would be large: each alias is its anchor again.
    void whatAliasesMultiplyIsBounded_data()
    {
        QTest::addColumn<QByteArray>("text");
        QByteArray deep = "- &a0 x\n", wide = "- &a " + QByteArray(1 << 20, 'x') + "\n";
        for (int i = 1; i < 100; ++i)
            deep += "- &a" + QByteArray::number(i) + " " + QByteArray(150, '[') + "*a" + QByteArray::number(i - 1) + QByteArray(150, ']') + "\n";
        for (int i = 0; i < 1000; ++i)
            wide += "- *a\n";
        QTest::newRow("depth") << deep;
        QTest::newRow("text") << wide;
    }

    void whatAliasesMultiplyIsBounded()
    {
        QFETCH(QByteArray, text);
        for (const auto dialect : {yaml::Dialect::Yaml11, yaml::Dialect::GoV2, yaml::Dialect::GoV3}) {
            const auto root = yaml::load(text.toStdString(), "a.yml", dialect);
            QVERIFY(!root);
            QCOMPARE(int(root.error().kind), int(ErrorKind::Limit));
        }
    }

    void aMapIsReadByNameAndComplainsInFileOrder()
    {
        const auto root = loaded("foo: 1\nname: r\nname: s\ncount: abcdefghijklmn\nflag: 5\nlist: abc\nnested: [a]\n");
        yaml::Complaints complaints("c.yml");
        yaml::Map map(root, "config.plain", complaints);
        std::string name, nested = "kept";
        long long count = 7;
        bool flag = true;
        std::vector<std::string> list;
        map.strings("list", list);
        map.string("nested", nested);
        map.boolean("flag", flag);
        map.integer("count", count);
        map.string("name", name);
        map.finish();
        QCOMPARE(name, "r");
        QCOMPARE(nested, "kept");
        QCOMPARE(count, 7);
        QCOMPARE(complaints.asError().message,
            "yaml: unmarshal errors:\n"
            "  line 1: field foo not found in type config.plain\n"
            "  line 3: field name already set in type config.plain\n"
            "  line 4: cannot unmarshal !!str `abcdefg...` into int\n"
            "  line 5: cannot unmarshal !!int `5` into bool\n"
            "  line 6: cannot unmarshal !!str `abc` into []string\n"
            "  line 7: cannot unmarshal !!seq into string");
        QCOMPARE(complaints.asError().line, 1);
        QCOMPARE(complaints.all()[1].column, 1);
    }

    void whatIsNoMapIsComplainedAbout()
    {
        const auto root = loaded("- a\n");
        yaml::Complaints complaints("c.yml");
        yaml::Map map(root, "config.plain", complaints);
        map.finish();
        QCOMPARE(complaints.asError().message, "yaml: unmarshal errors:\n  line 1: cannot unmarshal !!seq into config.plain");
    }

    void freeMapsMayNotRepeatAKey()
    {
        yaml::Complaints complaints("c.yml");
        std::map<std::string, std::string> texts;
        yaml::readTexts(loaded("a: b\nc: d\na: c\n"), "map[string]string", complaints, texts);
        QCOMPARE(texts["a"], "b");
        QCOMPARE(complaints.asError().message, "yaml: unmarshal errors:\n  line 3: key \"a\" already set in map");
    }

    void plainScalarsHaveTypes_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("tag");
        const std::vector<std::pair<const char*, const char*>> rows{{"abc", "!!str"}, {"5", "!!int"}, {"-0x1F", "!!int"},
            {"1_000", "!!int"}, {"1.5", "!!float"}, {"1e+3", "!!float"}, {".inf", "!!float"}, {"yes", "!!bool"}, {"off", "!!bool"},
            {"'yes'", "!!str"}, {"\"5\"", "!!str"}, {"~", "!!null"}, {"2001-01-01", "!!timestamp"},
            {"2001-01-01T02:03:04Z", "!!timestamp"}, {"5m", "!!str"}, {"[a]", "!!seq"}, {"{a: b}", "!!map"}, {"!!str 5", "!!str"},
            {"08:00", "!!str"}, {"1.2.3", "!!str"}, {"-", "!!seq"}, {"+", "!!str"}};
        for (const auto& [text, tag] : rows)
            QTest::newRow(text) << QString(text) << QString(tag);
    }

    void plainScalarsHaveTypes()
    {
        QFETCH(QString, text);
        QFETCH(QString, tag);
        const auto node = loaded(text.toStdString());
        QCOMPARE(QString::fromStdString(std::string(yaml::tagOf(node))), tag);
    }

    void stringsAreSpelledAsGoSpellsThem_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("spelled");
        const std::vector<std::pair<const char*, const char*>> rows{{"abc", "abc"}, {"", "\"\""}, {"5", "\"5\""}, {"true", "\"true\""},
            {"5m", "5m"}, {"a: b", "'a: b'"}, {"a:b", "a:b"}, {"it's", "it's"}, {"'x", "'''x'"}, {"{{ x }}", "'{{ x }}'"},
            {"a #b", "'a #b'"}, {" a", "' a'"}, {"a\tb", "\"a\\tb\""}, {"a\nb", "\"a\\nb\""}, {"\"q\"", "'\"q\"'"}, {"1:30", "\"1:30\""},
            {"-", "'-'"}, {"-a", "-a"}, {"\xC3\xA9", "\xC3\xA9"}, {"*", "'*'"}, {"http://x:1/?a=b", "http://x:1/?a=b"}, {"y", "\"y\""},
            {"^(?:a)$", "^(?:a)$"}, {"2001-01-01", "\"2001-01-01\""}};
        for (const auto& [text, spelled] : rows)
            QTest::newRow(spelled) << QString::fromUtf8(text) << QString::fromUtf8(spelled);
    }

    void stringsAreSpelledAsGoSpellsThem()
    {
        QFETCH(QString, text);
        QFETCH(QString, spelled);
        QCOMPARE(QString::fromStdString(yaml::quoteScalar(text.toStdString())), spelled);
        // and read back as what they were
        QCOMPARE(QString::fromStdString(loaded("k: " + spelled.toStdString()).find("k")->scalar), text);
    }

    void longAndManyLineStringsTakeSeveralLines()
    {
        QCOMPARE(yaml::blockScalar("a\nb", 2, 3), "|-\n  a\n  b");
        QCOMPARE(yaml::blockScalar("a\n\nb\n", 2, 3), "|\n  a\n\n  b");
        // as Alertmanager 0.25 prints them: in a list at the top, and as smtp_from under global
        const std::string letters = "aaaaaaaaaaaaaaa bbbbbbbbbbbbbbbbbbbbbbbbb ccccccccccccccccccccccccc";
        QCOMPARE(yaml::blockScalar(letters + " ddddddddddddd eeeeeeeeeeeee ffffffffffff ggggggg", 2, 2),
            letters + " ddddddddddddd\n  eeeeeeeeeeeee ffffffffffff ggggggg");
        QCOMPARE(yaml::blockScalar(letters + " ddddddddddddd eeeeeeeeeeeee ffffffffffff: ggggggg", 4, 13),
            "'" + letters + "\n    ddddddddddddd eeeeeeeeeeeee ffffffffffff: ggggggg'");
        QCOMPARE(yaml::blockScalar("a\nb b\n", 4, 14), "|\n    a\n    b b");
        const std::string words = std::string(70, 'x') + " yyyyyyyyyyyyyy zzz";
        QCOMPARE(yaml::blockScalar(words, 2, 3), std::string(70, 'x') + " yyyyyyyyyyyyyy\n  zzz");
        QCOMPARE(loaded("k: " + yaml::blockScalar(words, 2, 3)).find("k")->scalar, words);
    }
};

HALAB_TEST(YamlTest, "yaml")
#include "yaml_test.moc"
