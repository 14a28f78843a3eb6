#include "prometheus/template/expander.h"
#include "prometheus/template/functions.h"

#include "base/json.h"
#include "gotemplate/html.h"
#include "gotemplate/html/escape.h"
#include "support/registry.h"
#include "support/vectors.h"

using namespace halab;
using gotemplate::Value;

namespace {

/// As the pages of the real program's consoles, which ours does not have: they try the engine's HTML with templates that
/// call each other by `tmpl`.
Result<std::string> expandHtml(const std::string& name, std::string_view text, const Value& data,
    gotemplate::FunctionMap functions, gotemplate::ExecuteOptions options)
{
    const auto set = std::make_shared<gotemplate::TemplateSet>();
    const auto prefixed = [](const char* what, const std::string& of, const Error& error) {
        return fail(ErrorKind::InvalidInput, std::string("error ") + what + " template " + of + ": " + error.message);
    };
    constexpr int depthMax = 50;
    int depth = 0;
    functions["tmpl"] = {
        [&](const gotemplate::ValueList& arguments) -> Result<Value> {
            auto named = std::make_shared<gotemplate::TemplateSet>(set);
            const auto& wanted = *arguments[0].as<std::string>();
            auto tree = set->find(wanted);
            if (!tree)
                return fail(ErrorKind::NotFound, "html/template: \"" + wanted + "\" is undefined");
            named->setMain(wanted, std::move(tree));
            const auto page = gotemplate::html::escape(std::move(named));
            HALAB_TRY(page);
            if (depth == depthMax)
                return fail(ErrorKind::InvalidInput, "exceeded maximum template depth (100000)");
            ++depth;
            auto out = (*page)->execute(arguments[1], functions, options);
            --depth;
            HALAB_TRY(out);
            return Value(gotemplate::types::html, std::move(*out));
        },
        {"string", "interface {}"}};
    if (const auto parsed = set->parse(name, text, functions); !parsed)
        return prefixed("parsing", name, parsed.error());
    const auto page = gotemplate::html::escape(set);
    if (!page)
        return prefixed("executing", name, page.error());
    auto out = (*page)->execute(data, functions, options);
    if (!out)
        return prefixed("executing", name, out.error());
    return out;
}

} // namespace

/// 82 templates and what the real program makes of them.
class TemplateVectorTest : public QObject {
    Q_OBJECT

    static Value toValue(const json::Value& value)
    {
        if (value.number() != nullptr)
            return Value(*value.number());
        if (value.string() != nullptr)
            return Value(*value.string());
        if (value.array() != nullptr) {
            gotemplate::ValueList list;
            for (const auto& item : *value.array())
                list.push_back(toValue(item));
            return Value(std::move(list));
        }
        return {};
    }

    /// `{a="b", c="d"} => 11 @[0]`, a sample a line.
    static promql::Vector toVector(const std::string& text)
    {
        promql::Vector vector;
        for (const auto& line : QString::fromStdString(text).split('\n', Qt::SkipEmptyParts)) {
            const auto halves = line.split(" => ");
            promql::VectorSample sample;
            for (const auto& pair : halves[0].mid(1, halves[0].size() - 2).split(", ", Qt::SkipEmptyParts)) {
                const auto parts = pair.split('=');
                sample.metric.set(parts[0].toStdString(), parts[1].mid(1, parts[1].size() - 2).toStdString());
            }
            sample.point.v = halves[1].split(' ')[0].toDouble();
            vector.push_back(sample);
        }
        return vector;
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (!test::vectors::available())
            QSKIP("no vectors: set HALAB_VECTORS");
    }

    void expands_data()
    {
        QTest::addColumn<int>("id");
        QTest::addColumn<QByteArray>("line");
        int id = 0;
        for (const auto& line : QByteArray::fromStdString(test::vectors::read("prometheus/template.jsonl")).split('\n')) {
            if (line.isEmpty())
                continue;
            QTest::addRow("%d", id) << id << line;
            ++id;
        }
        QCOMPARE(id, 82);
    }
    void expands()
    {
        QFETCH(QByteArray, line);
        const auto row = json::parse(line.toStdString()).value();
        TemplateData data;
        data.externalUrl = "http://testhost:9090/path/prefix";
        const auto vector = toVector(row["queryResult"].text());
        data.query = [&](std::string_view, std::int64_t) { return vector; };
        const auto options = gotemplate::ExecuteOptions{row["options"].at(0).text() == "missingkey=error"};
        
        const auto input = toValue(row["input"]);
        const auto functions = templateFunctions(data);
        const auto result = row["html"].boolOr(false)
            ? expandHtml("test", row["text"].text(), input, functions, options)
            : prometheus::expandWith("test", row["text"].text(), input, functions, options);
        const auto got = result ? *result : "error " + result.error().message;
        const auto expected
            = row["shouldFail"].boolOr(false) ? "error " + row["errorMsg"].text() : row["output"].text();
        QCOMPARE(QString::fromStdString(got), QString::fromStdString(expected));
    }

private:
    using TemplateData = prometheus::TemplateData;
};

HALAB_TEST(TemplateVectorTest, "template_vector")
#include "template_vector_test.moc"
