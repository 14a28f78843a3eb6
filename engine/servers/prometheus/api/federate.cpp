#include "prometheus/api/federate.h"

#include "exposition/negotiation.h"
#include "exposition/page_writer.h"
#include "prometheus/api/api.h"
#include "promql/parser.h"

#include <algorithm>
#include <memory>

namespace halab::prometheus {

namespace {

struct FederationOptions {
    model::Labels externalLabels;
    exposition::EscapingScheme escaping = exposition::EscapingScheme::AllowUtf8;
    bool quotesNames = true; ///< 2.42 writes any name as it is
};

struct FederatedSeries {
    std::string_view name;
    model::Labels labels;
    model::Sample sample;
    tsdb::SeriesRef ref = 0;
};

/// In the order of the page; a series that several selections have, once.
std::vector<FederatedSeries> seriesOf(const std::vector<tsdb::Selection>& selections)
{
    std::vector<FederatedSeries> found;
    for (const auto& selection : selections) {
        found.reserve(found.size() + selection.size());
        for (std::size_t i = 0; i < selection.size(); ++i) {
            const auto& labels = selection.labels(i);
            const auto name = labels.get(model::metricNameLabel);
            model::Sample sample;
            if (!name.empty() && selection.newest(i, sample) && !model::isStaleNaN(sample.v))
                found.push_back({name, labels, sample, selection.ref(i)});
        }
    }
    std::sort(found.begin(), found.end(),
        [](const auto& a, const auto& b) { return a.name != b.name ? a.name < b.name : a.labels < b.labels; });
    const auto isSame = [](const auto& a, const auto& b) { return a.ref == b.ref; };
    found.erase(std::unique(found.begin(), found.end(), isSame), found.end());
    return found;
}

void write(exposition::PageWriter& page, std::string_view name, const FederatedSeries& series, const FederationOptions& options)
{
    const model::Labels& external = options.externalLabels;
    std::vector<model::Labels::View> labels;
    for (const auto& label : series.labels)
        if (label.first != model::metricNameLabel)
            labels.push_back(label);
    const auto addMissing = [&](std::string_view label, std::string_view value) {
        if (!series.labels.has(label))
            labels.emplace_back(label, value);
    };
    constexpr std::string_view instance = "instance";
    bool isInstancePast = external.has(instance);
    for (const auto& [label, value] : external) {
        if (!isInstancePast && label > instance) {
            addMissing(instance, "");
            isInstancePast = true;
        }
        addMissing(label, value);
    }
    if (!isInstancePast)
        addMissing(instance, "");
    std::vector<std::string> escaped; // where a name changes; reserved, so that none moves
    escaped.reserve(labels.size());
    for (auto& label : labels)
        if (options.escaping != exposition::EscapingScheme::AllowUtf8 && !model::isValidMetricName(label.first))
            label.first = escaped.emplace_back(exposition::escapeName(label.first, options.escaping));
    page.sample(name, labels, series.sample.v, series.sample.t);
}

std::string federationText(const std::vector<tsdb::Selection>& selections, const FederationOptions& options)
{
    const auto found = seriesOf(selections);
    exposition::PageWriter page(exposition::Format::Text, options.quotesNames);
    std::string_view family;
    std::string shown;
    for (const FederatedSeries& series : found) {
        if (series.name != family) {
            shown = exposition::escapeName(series.name, options.escaping);
            page.type(shown, "untyped");
        }
        family = series.name;
        write(page, shown, series, options);
    }
    return page.take();
}

} // namespace

OwnPage ownPage(const http::Request& request, const Traits& traits)
{
    if (!traits.readsQuotedNames)
        return {.contentType = exposition::textContentType, .escaping = exposition::EscapingScheme::AllowUtf8};
    const auto escaping = exposition::negotiateEscaping(request.headers.value("Accept"));
    return {.contentType = std::string(exposition::textContentType) + "; escaping=" + std::string(escapingSchemeName(escaping)),
        .escaping = escaping};
}

/// The page of /federate: the newest sample of each series that a selector matches, in the text format 0.0.4 with its
/// timestamp; staleness markers are left out. Families by name, series in the order of their labels (the original's is
/// that of an unstable sort). A series' labels come first on its line, then the external labels that it lacks;
/// `instance` is always there, so that the server that scrapes this one does not add its own. Error: of a selector, as
/// the original says it. Source: Prometheus 2.42 web/federate.go; 3.5 for names in quotes, or escaped.
void Api::federatePage(const http::Request& request, const AsyncResponseQueue::DoneCallback& done, AsyncResponseQueue::IsClientWaiting isWanted) const
{
    const Services& services = m_sources.services;
    const auto compressed = [coding = acceptedCoding(request.headers.value("Accept-Encoding"))](
                                http::Response response) {
        compress(response, coding);
        return response;
    };
    const auto form = parametersOf(request).checkedForm();
    if (!form)
        return done(compressed(plainError(400, form.error().message)));
    const std::int64_t now = unixMilliseconds(services.host.clock().now());
    const OwnPage page = ownPage(request, services.options.traits());
    std::vector<std::vector<model::Matcher>> sets;
    for (const std::string& selector : form->all("match[]")) {
        auto matchers = promql::parseMetricSelector(selector, services.semantics());
        if (!matchers)
            return done(compressed(plainError(400, matchers.error().message)));
        if (!matchers->empty()) // `{}` matches nothing here, as in the original
            sets.push_back(std::move(*matchers));
    }
    const auto lookback = std::chrono::duration_cast<std::chrono::milliseconds>(services.options.lookbackDelta).count();
    const FederationOptions options{
        m_sources.state.externalLabels, page.escaping, services.options.traits().readsQuotedNames};
    const auto read = [&head = services.head, sets, now, lookback, options, compressed,
                          type = page.contentType]() -> AsyncResponseQueue::PreparedResponse {
        const auto selections = std::make_shared<std::vector<tsdb::Selection>>();
        std::size_t series = 0;
        for (const auto& matchers : sets) {
            selections->push_back(head.select(matchers, now - lookback, now, tsdb::Want::Newest));
            series += selections->back().size();
        }
        const auto respond = [selections, options, compressed, type] {
            http::Response response;
            response.headers.set("Content-Type", type);
            response.body = federationText(*selections, options);
            return compressed(std::move(response));
        };
        return {.build = respond, .isSmall = series <= AsyncResponseQueue::smallResponseSeriesMax};
    };
    m_longAnswers->enqueue(read, done, std::move(isWanted));
}

} // namespace halab::prometheus
