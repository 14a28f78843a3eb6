#include "lab/action_wording.h"
#include "lab/loading/loading.h"

#include <algorithm>
#include <charconv>

namespace halab::lab::loading {

namespace steps_detail {

void window(const yaml::Node& n, Temporal& out, Reading& reading)
{
    const auto* list = &n;
    if (n.kind == yaml::Node::Kind::Map) { // one a timing
        MapReader fields(n, "“window”", reading);
        list = nullptr;
        for (const auto& timing : reading.timings) {
            const auto* one = fields.required(timing);
            if (one && timing == reading.timing)
                list = one;
        }
        fields.finish();
    }
    if (!list)
        return;
    if (list->kind != yaml::Node::Kind::Sequence || list->items.size() != 2) {
        reading.complain(*list, "“window” must be two durations: [0s, 40s]");
        return;
    }
    readDuration(list->items[0], "the window's begin", reading, out.from);
    readDuration(list->items[1], "the window's end", reading, out.to);
    if (out.from >= out.to)
        reading.complain(*list, "the window ends before it begins");
}

void temporal(MapReader& fields, Check& out, Reading& reading)
{
    using T = Temporal::Kind;
    auto& time = out.temporal;
    int found = 0;
    const auto one = [&](const char* key, const char* member, T kind) {
        const auto* node = fields.optional(key);
        if (!node)
            return;
        ++found;
        time.kind = kind;
        MapReader inner(*node, "“" + std::string(key) + "”", reading);
        inner.required(member);
        inner.duration(member, time.to);
        inner.finish();
    };
    one("eventually", "within", T::Eventually);
    one("always", "for", T::Always);
    one("never", "until", T::Never);
    if (const auto* node = fields.optional("count")) {
        ++found;
        time.kind = T::Count;
        MapReader inner(*node, "“count”", reading);
        inner.integer("min", time.min, 0, 1'000'000);
        inner.integer("max", time.max, 0, 1'000'000);
        if (const auto* apart = inner.optional("apart")) {
            MapReader distance(*apart, "“apart”", reading);
            distance.duration("min", time.apartMin);
            distance.required("max");
            distance.duration("max", time.apartMax);
            distance.finish();
            if (time.apartMin > time.apartMax)
                reading.complain(*apart, "“min” of “apart” is larger than “max”");
        }
        if (const auto* range = inner.required("window"))
            window(*range, time, reading);
        inner.finish();
        if (time.min > time.max)
            reading.complain(*node,
                "“min” of “count” is " + std::to_string(time.min) + ", but “max” is " + std::to_string(time.max));
        if (out.predicate && !out.predicate->asOccurrence())
            reading.complain(*node, "“count” counts events, so the check needs “notification”, “decision” or “event”");
    }
    fields.duration("tolerance", time.tolerance);
    if (found > 1)
        reading.complain(fields.node(), fields.what() + " has more than one of eventually, always, never and count");
}

void feedback(const yaml::Node& list, std::vector<Feedback>& out, Reading& reading)
{
    if (list.kind != yaml::Node::Kind::Sequence) {
        reading.complain(list, "“fail” must be a list of {when, say}");
        return;
    }
    for (const auto& item : list.items) {
        MapReader fields(item, "an entry of “fail”", reading);
        auto& entry = out.emplace_back();
        if (const auto* when = fields.optional("when"))
            entry.when = predicateAlone(*when, reading);
        else if (&item != &list.items.back())
            reading.complain(item, "an entry of “fail” without “when” must be the last one");
        fields.requiredText("say", entry.say);
        fields.boolean("progress", entry.isProgress);
        entry.namesRetryAction = std::ranges::count(findTextActions(entry.say), "again", &TextAction::verb) > 0;
        entry.advisesRetry = entry.namesRetryAction;
        fields.boolean("retry", entry.advisesRetry);
        fields.finish();
    }
}

void hint(const yaml::Node& node, Step& step, Reading& reading)
{
    MapReader fields(node, "a hint", reading);
    auto& hint = step.hints.emplace_back();
    fields.requiredText("say", hint.say);
    fields.integer("cost", hint.cost, 0, 100);
    std::string shown;
    hint.showsLine = fields.choice("shows", shown, {"line"});
    if (const auto* after = fields.optional("after")) {
        if (after->kind == yaml::Node::Kind::Scalar &&
            (after->scalar.ends_with(" attempts") || after->scalar.ends_with(" attempt"))) {
            const auto& text = after->scalar;
            std::from_chars(text.data(), text.data() + text.size(), hint.afterAttempts);
            if (hint.afterAttempts < 1)
                reading.complain(
                    *after, "“after” of a hint must be a duration or a number of attempts, such as “2 attempts”");
        } else {
            readDuration(*after, "“after” of a hint", reading, hint.after);
        }
    }
    fields.finish();
}

void pauses(const yaml::Node& list, std::vector<Pause>& out, Reading& reading)
{
    if (list.kind != yaml::Node::Kind::Sequence || list.items.empty()) {
        reading.complain(list, "“pauses” must be a list of {on, say}");
        return;
    }
    for (const auto& item : list.items) {
        MapReader fields(item, "a pause", reading);
        auto& pause = out.emplace_back();
        if (const auto* on = fields.required("on"))
            eventPattern(*on, pause.on, reading);
        if (const auto* when = fields.optional("when"))
            pause.when = predicateAlone(*when, reading);
        fields.requiredText("say", pause.say);
        pause.demoCaption = readDemoCaption(fields, reading);
        fields.finish();
    }
}

/// Reads the key `evidence` of `step`, which is either a keyword or a map such as `{log: NODE}`.
void readEvidence(const yaml::Node& step, MapReader& fields, Step& out, Reading& reading)
{
    if (const auto* value = step.find("evidence"); value && !value->members.empty()) {
        MapReader subject(*fields.optional("evidence"), "the evidence", reading);
        for (const auto& [key, evidence] :
            {std::pair{"log", StepEvidence::Log}, {"alert", StepEvidence::Alert}, {"silence", StepEvidence::Silence}})
            if (subject.string(key, out.evidenceSubject))
                out.evidence = evidence;
        subject.finish();
        if (subject.size() > 1)
            reading.complain(*value, "the evidence takes only one of log, alert and silence");
        return;
    }
    std::string keyword;
    fields.choice("evidence", keyword, {"story", "samples", "pods", "charts", "resends"});
    using enum StepEvidence;
    for (const auto& [name, evidence] :
        {std::pair{"story", Story}, {"samples", Samples}, {"pods", Pods}, {"charts", Charts}, {"resends", Resends}})
        if (keyword == name)
            out.evidence = evidence;
}

/// Reads the key `try` of a step, which is either a command or the map `{run, look}`.
void readTryCommand(MapReader& step, Step& out, Reading& reading)
{
    const auto* value = step.node().find("try");
    if (value == nullptr || value->kind != yaml::Node::Kind::Map) {
        step.string("try", out.tryCommand);
        return;
    }
    MapReader fields(*step.optional("try"), "“try”", reading);
    fields.requiredString("run", out.tryCommand);
    fields.text("look", out.tryLook);
    fields.finish();
}

void readBrowserWay(const yaml::Node& node, Step& out, Reading& reading)
{
    MapReader fields(node, "“browser”", reading);
    fields.requiredStrings("at", out.browser.nodes);
    fields.string("page", out.browser.page);
    fields.requiredText("text", out.browser.text);
    if (fields.boolean("play", out.browser.plays) && out.play.empty())
        reading.complain(node, "“play” in “browser” needs a step with a button (key “play”)");
    fields.finish();
}

StepStage readStage(MapReader& fields)
{
    StepStage stage;
    fields.choice("page", stage.page,
        {"groups", "sent", "targets", "rules", "alerts", "silences", "cluster", "nflog", "notifications", "expression",
            "config", "log"});
    std::string height;
    fields.choice("pane", height, {"low", "normal", "tall"});
    stage.paneHeight = height == "low" ? PaneHeight::Low : height == "tall" ? PaneHeight::Tall : PaneHeight::Normal;
    return stage;
}

void step(const yaml::Node& node, Step& out, Reading& reading)
{
    MapReader fields(node, "a step", reading);
    fields.requiredString("id", out.id);
    fields.requiredText("title", out.title);
    fields.requiredText("text", out.text);
    fields.required("kind");
    std::vector<std::string> kinds;
    for (const auto& kind : stepKinds())
        kinds.emplace_back(kind.keyword);
    if (std::string keyword; fields.choice("kind", keyword, kinds))
        out.kind = stepKindNamed(keyword);
    challenge(fields, out, reading);
    fields.text("takeaway", out.takeaway);
    readTryCommand(fields, out, reading);
    fields.string("production", out.production);
    out.picture = picture(fields, reading);
    readEvidence(node, fields, out, reading);
    out.stage = readStage(fields);
    readStepDemo(fields, out, reading);
    if (const auto* anchor = fields.optional("anchor"))
        eventPattern(*anchor, out.anchor.emplace(), reading);
    if (std::string part; fields.choice("only", part, {"long", "short", "goal"}))
        out.onlyIn = labPartNamed(part);
    if (const auto* list = fields.optional("prepare"))
        actions(*list, out.preparation, reading);
    const auto* several = fields.optional("rounds");
    if (const auto* solve = several ? fields.optional("solve") : fields.required("solve")) {
        actions(*solve, out.solve, reading);
        if (solve->items.empty())
            reading.complain(*solve, "“solve” must be a list of actions that make the step pass");
    }
    if (const auto* play = fields.optional("play")) {
        MapReader button(*play, "“play”", reading);
        button.requiredText("title", out.playTitle);
        if (const auto* list = button.required("do"))
            actions(*list, out.play, reading);
        button.finish();
    }
    if (const auto* browser = fields.optional("browser"))
        readBrowserWay(*browser, out, reading);
    const auto* checkList = fields.required("checks");
    if (several)
        rounds(*several, checkList, out, reading);
    else if (checkList)
        checks(*checkList, "a check", out.checks, reading);
    if (const auto* hints = fields.optional("hints")) {
        for (const auto& item : hints->items)
            hint(item, out, reading);
    }
    if (const auto* node = fields.optional("moment")) {
        MapReader moment(*node, "a moment", reading);
        moment.optional("on"); // Files of release 1.6 may have these two keys. They have no effect.
        moment.optional("after");
        moment.strings("highlight", out.highlightedNodes);
        moment.finish();
    }
    if (const auto* list = fields.optional("pauses"))
        pauses(*list, out.pauses, reading);
    if (const auto* list = fields.optional("charts"))
        readCharts(*list, out.charts, reading);
    if (const auto* setting = fields.optional("slider"))
        out.slider = slider(*setting, reading);
    fields.finish();
}

} // namespace steps_detail

StepChart readChart(const yaml::Node& node, Reading& reading)
{
    MapReader fields(node, "a chart", reading);
    StepChart chart;
    for (const auto* key : {"title", "at", "expr"})
        fields.required(key);
    fields.text("title", chart.title);
    fields.string("at", chart.node);
    fields.string("expr", chart.expression);
    fields.finish();
    return chart;
}

void readCharts(const yaml::Node& list, std::vector<StepChart>& out, Reading& reading)
{
    if (list.kind != yaml::Node::Kind::Sequence || list.items.size() > StepChart::countMax)
        return reading.complain(list,
            "“charts” must be a list of at most " + std::to_string(StepChart::countMax) + " charts: {title, at, expr}");
    for (const auto& item : list.items)
        out.push_back(readChart(item, reading));
}

void checks(const yaml::Node& list, const std::string& what, std::vector<Check>& out, Reading& reading)
{
    if (list.kind != yaml::Node::Kind::Sequence || list.items.empty()) {
        reading.complain(list, "the checks must be a list with at least one entry");
        return;
    }
    for (const auto& node : list.items) {
        MapReader fields(node, what, reading);
        auto& check = out.emplace_back();
        fields.requiredString("id", check.id);
        check.title = check.id;
        fields.text("title", check.title);
        fields.integer("points", check.points, 0, 100);
        check.predicate = predicate(fields, reading);
        steps_detail::temporal(fields, check, reading);
        if (check.predicate && check.predicate->requiredDrill() && check.temporal.kind != Temporal::Kind::Once)
            reading.complain(node, "a check with “drill” takes none of eventually, always, never and count");
        fields.strings("on", check.runtimes);
        fields.boolean("guard", check.guard);
        fields.text("pass", check.pass);
        fields.text("say", check.say);
        std::string headless;
        fields.choice("headless", headless, {"skip", "only"});
        check.skipHeadless = headless == "skip";
        check.isOnlyHeadless = headless == "only";
        if (const auto* fails = fields.optional("fail"))
            steps_detail::feedback(*fails, check.feedback, reading);
        fields.finish();
    }
}

void steps(const yaml::Node& list, std::vector<Step>& out, Reading& reading)
{
    if (list.kind != yaml::Node::Kind::Sequence || list.items.empty()) {
        reading.complain(list, "“steps” must be a list with at least one step");
        return;
    }
    for (const auto& node : list.items)
        steps_detail::step(node, out.emplace_back(), reading);
}

std::optional<TopologyDisplayOptions> picture(MapReader& fields, Reading& reading)
{
    std::vector<std::string> names;
    if (!fields.strings("picture", names))
        return std::nullopt;
    const auto take = [&](const char* name) { return std::erase(names, name) > 0; };
    TopologyDisplayOptions out{.samples = take("samples"),
        .notificationLog = take("log"),
        .silences = take("silences"),
        .phone = take("phone"),
        .heartbeat = take("heartbeat"),
        .groupKeys = take("keys"),
        .disk = take("disk"),
        .joins = take("joins"),
        .reminders = take("reminders"),
        .expiry = take("expiry"),
        .releases = take("releases"),
        .externalLabels = take("labels")};
    out.notificationLog = out.notificationLog || out.groupKeys;
    out.silences = out.silences || out.disk;
    out.phone = out.phone || out.heartbeat;
    for (const auto& name : names)
        reading.complain(*fields.optional("picture"),
            "“picture” cannot show “" + name +
                "”; it can show: samples, log, silences, phone, heartbeat, keys, disk, joins, reminders, expiry, "
                "releases, labels");
    return out;
}

void narration(const yaml::Node& list, std::vector<Narration>& out, Reading& reading)
{
    for (const auto& node : list.items) {
        MapReader fields(node, "a narration", reading);
        auto& entry = out.emplace_back();
        if (const auto* on = fields.required("on"))
            eventPattern(*on, entry.on, reading);
        fields.requiredText("say", entry.say);
        if (const auto* when = fields.optional("when"))
            entry.when = predicateAlone(*when, reading);
        fields.boolean("once", entry.once);
        entry.demoCaption = readDemoCaption(fields, reading);
        fields.finish();
    }
}

const yaml::Node& byId(const yaml::Node& list, const std::string& id)
{
    for (const auto& item : list.items) {
        const auto* name = item.find("id");
        if (name && name->scalar == id)
            return item;
    }
    const auto number = id.rfind('-');
    const bool isNumbered = number != std::string::npos && number + 1 < id.size() &&
        id.find_first_not_of("0123456789", number + 1) == std::string::npos;
    return isNumbered ? byId(list, id.substr(0, number)) : list;
}

} // namespace halab::lab::loading
