// The calls to the engine thread that deliver a result: requests to nodes, edits of a design, and the lab's files.

#include "cluster/nodes/faults.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/engine_worker.h"
#include "gui/session/lab_controller.h"
#include "lab/design_state.h"
#include "lab/runner/posted_alerts.h"

#include <QPointer>

#include <utility>

namespace halab::app {

quint64 LabController::request(const Request& nodeRequest, QObject* context, std::function<void(const Answer&)> done)
{
    http::Request request;
    request.method = nodeRequest.method.toStdString();
    const auto queryStart = nodeRequest.target.indexOf('?');
    request.path = nodeRequest.target.left(queryStart < 0 ? nodeRequest.target.size() : queryStart).toStdString();
    request.query = queryStart < 0 ? std::string() : nodeRequest.target.mid(queryStart + 1).toStdString();
    request.body = nodeRequest.body.toStdString();
    if (!nodeRequest.body.isEmpty())
        request.headers.set("Content-Type", nodeRequest.contentType.toStdString());
    // long queries use POST but change nothing
    if (nodeRequest.method != "GET" && !nodeRequest.target.startsWith("/api/v1/query"))
        stopWaitingBeforeStep();
    const auto requestId = ++m_lastRequestId;
    const auto coalescingKey = nodeRequest.method == "GET"
        ? nodeRequest.node + u' ' + QString::fromUtf8(nodeRequest.target) + u' ' + QString::number(quintptr(context))
        : QString();
    auto postToGui = [this, requestId, node = nodeRequest.node.toStdString(),
                         coalescingKey = coalescingKey.toStdString(), context = QPointer<QObject>(context),
                         done = std::move(done), generation = m_generation](const Answer& response) {
        callLater(this, [this, requestId, node, coalescingKey, context, done, response, generation] {
            if (m_cancelledRequests.remove(requestId) || generation != m_generation)
                return;
            const auto deliver = [context, done, response] {
                if (context)
                    done(response);
            };
            m_presentation.addResponse(
                {.requestId = requestId, .node = node, .coalescingKey = coalescingKey, .deliver = deliver},
                PresentationQueue::Clock::now());
            updateViews();
        });
    };
    callLater(m_worker,
        [this, requestId, name = nodeRequest.node.toStdString(), request, timeout = nodeRequest.timeout, postToGui] {
            m_worker->request(requestId, name, request, timeout, postToGui);
        });
    return requestId;
}

void LabController::cancel(quint64 request)
{
    if (request == 0)
        return;
    m_cancelledRequests.insert(request);
    m_presentation.dropResponse(request);
    callLater(m_worker, [this, request] {
        m_worker->cancelRequest(request);
        // Any earlier response was queued before this call and has been dropped by the time it runs.
        callLater(this, [this, request] { m_cancelledRequests.remove(request); });
    });
}

std::function<void(std::function<void()>)> LabController::makeGuiDispatcher(QObject* context)
{
    return [this, context = QPointer<QObject>(context), generation = m_generation](const std::function<void()>& done) {
        callLater(this, [this, context, generation, done] {
            if (context && generation == m_generation)
                done();
        });
    };
}

void LabController::settings(const QString& node, QObject* context, std::function<void(const lab::NodeSettings&)> done)
{
    callLater(
        m_worker, [this, name = node.toStdString(), postToGui = makeGuiDispatcher(context), done = std::move(done)] {
            auto* session = m_worker->session();
            const auto settings = session ? session->settings(name) : lab::NodeSettings{};
            postToGui([done, settings] { done(settings); });
        });
}

void LabController::fireAlert(
    const lab::PostedAlert& alert, QObject* context, std::function<void(const QString& error)> done)
{
    callLater(m_worker, [this, alert, postToGui = makeGuiDispatcher(context), done = std::move(done)] {
        const auto reportResult = [postToGui, done](const Status& status) {
            postToGui([done, text = status ? QString() : sanitizeText(status.error().toString())] { done(text); });
        };
        if (auto* session = m_worker->session())
            if (const auto fired = session->fire(alert, reportResult); !fired)
                reportResult(std::unexpected(fired.error()));
    });
}

void LabController::resolveAlert(quint64 alertId)
{
    callLater(m_worker, [this, alertId] {
        if (auto* session = m_worker->session())
            m_worker->report(session->resolve(alertId));
    });
}

void LabController::redesign(
    const lab::DesignEdit& change, QObject* context, std::function<void(const RedesignResult&)> done)
{
    callLater(m_worker, [this, change, postToGui = makeGuiDispatcher(context), done = std::move(done)] {
        auto* session = m_worker->session();
        if (!session)
            return;
        const auto fetchState = [&] { return std::make_shared<const lab::DesignState>(session->designState({})); };
        RedesignResult result{.name = {}, .before = fetchState(), .after = {}};
        const auto name = session->redesign(change, lab::Actor::Student);
        if (!name)
            return m_worker->report(std::unexpected(name.error()));
        result.name = QString::fromStdString(*name);
        result.after = fetchState();
        const auto& step = change.verb == lab::DesignEdit::redo ? result.after->nextUndo : result.after->nextRedo;
        const auto* command = step ? std::get_if<lab::LabCommand>(&*step) : nullptr;
        const bool isFault = command && !lab::changesConfiguration(*command);
        postToGui([this, done, isFault, result = std::move(result)] {
            if (!isFault)
                Q_EMIT labModified();
            Q_EMIT redesigned();
            done(result);
        });
    });
}

void LabController::fetchDesign(QObject* context, std::function<void(const lab::DesignState&)> done,
    const std::vector<lab::LabCommand>& pendingEdits)
{
    callLater(m_worker, [this, pendingEdits, postToGui = makeGuiDispatcher(context), done = std::move(done)] {
        if (const auto* session = m_worker->session())
            postToGui([done, state = session->designState(pendingEdits)] { done(state); });
    });
}

void LabController::fetchRecording(QObject* context, std::function<void(const QByteArray& file)> done)
{
    callLater(m_worker, [this, postToGui = makeGuiDispatcher(context), done = std::move(done)] {
        auto* session = m_worker->session();
        const auto file = session ? session->recording({}) : fail(ErrorKind::InvalidInput, "no lab is running");
        if (!file)
            m_worker->report(std::unexpected(file.error()));
        postToGui([done, file = file ? QByteArray::fromStdString(*file) : QByteArray()] { done(file); });
    });
}

void LabController::fetchLabFiles(QObject* context, std::function<void(const std::map<std::string, std::string>&)> done)
{
    callLater(m_worker, [this, postToGui = makeGuiDispatcher(context), done = std::move(done)] {
        if (auto* session = m_worker->session())
            postToGui([done, files = session->asLabFiles()] { done(files); });
    });
}

} // namespace halab::app
