// Parses the `demo` keys of lab.yaml, which adapt a lab to an audience.

#include "lab/loading/loading.h"

namespace halab::lab::loading {

void readLabDemo(MapReader& lab, Exercise& out, Reading& reading)
{
    const auto* node = lab.optional("demo");
    if (!node)
        return;
    MapReader fields(*node, "“demo”", reading);
    fields.text("intro", out.demo.intro);
    fields.text("summary", out.demo.summary);
    fields.text("notes", out.demo.summaryNotes);
    if (const auto* list = fields.optional("scenes"))
        out.demo.opening = readStoryboard(*list, reading);
    if (!out.demo.opening.empty() && !out.demo.intro.empty())
        reading.complain(*node, "“demo” can have “intro” or “scenes”, not both");
    if (const auto* list = fields.optional("remember")) {
        constexpr std::size_t lessonsMax = 8;
        if (list->kind != yaml::Node::Kind::Sequence || list->items.size() > lessonsMax)
            reading.complain(*list, "“remember” must be a list of at most " + std::to_string(lessonsMax) + " texts");
        for (const auto& item : list->items)
            readText(item, "an entry of “remember”", reading, out.demo.lessons.emplace_back());
    }
    fields.finish();
}

void readStepDemo(MapReader& step, Step& out, Reading& reading)
{
    const auto* node = step.optional("demo");
    if (!node)
        return;
    MapReader fields(*node, "the “demo” of a step", reading);
    fields.text("lead", out.demo.lead);
    fields.boolean("ask", out.demo.asksQuestions);
    out.demo.subject = readSceneSubject(fields);
    if (const auto* list = fields.optional("charts"))
        readCharts(*list, out.demo.charts, reading);
    if (out.demo.subject && !out.demo.charts.empty())
        reading.complain(*node, "the “demo” of a step can have “show” or “charts”, not both");
    if (const auto* list = fields.optional("scenes"))
        out.storyboard = readStoryboard(*list, reading);
    if (out.storyboard && fields.size() > 1)
        reading.complain(*node, "“scenes” replaces the other keys of a step's “demo”; remove them");
    fields.finish();
}

std::optional<std::string> readDemoCaption(MapReader& line, Reading& reading)
{
    const auto* node = line.optional("demo");
    if (!node)
        return std::nullopt;
    std::string caption;
    if (yaml::tagOf(*node) != "!!bool")
        readText(*node, "“demo” of " + line.what(), reading, caption);
    else if (yaml::toBool(*node, reading.complaints).value_or(false))
        return std::nullopt;
    return caption;
}

} // namespace halab::lab::loading
