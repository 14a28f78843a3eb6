// Parses the `demo` keys of lab.yaml, which adapt a lab to an audience.

#include "lab/loading/loading.h"

namespace halab::lab::loading {

void readLabDemo(MapReader& lab, Exercise& out, Reading& reading)
{
    const auto* node = lab.optional("demo");
    if (!node)
        return;
    MapReader fields(*node, "“demo”", reading);
    fields.text("intro", out.demoIntro);
    fields.text("summary", out.demoSummary);
    fields.finish();
}

StepDemo readStepDemo(MapReader& step, Reading& reading)
{
    StepDemo out;
    const auto* node = step.optional("demo");
    if (!node)
        return out;
    MapReader fields(*node, "the “demo” of a step", reading);
    fields.text("lead", out.lead);
    fields.boolean("ask", out.asksQuestions);
    std::string subject;
    if (fields.choice("show", subject, {"picture", "samples", "pods"}))
        out.subject = subject == "samples" ? SceneSubject::Samples
            : subject == "pods"            ? SceneSubject::Pods
                                           : SceneSubject::Picture;
    if (const auto* list = fields.optional("charts"))
        readCharts(*list, out.charts, reading);
    if (out.subject && !out.charts.empty())
        reading.complain(*node, "the “demo” of a step can have “show” or “charts”, not both");
    fields.finish();
    return out;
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
