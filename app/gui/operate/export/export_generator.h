#pragma once

// Generates the files for the export page in the background, so that typing does not wait for them.

#include "base/result.h"
#include "common/output/export_update.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>

namespace halab::app {

/// Runs one export at a time, and reports only the result of the latest request.
class ExportGenerator : public QObject {
public:
    struct Request {
        std::shared_ptr<const ExportInput> input;
        const exports::ExportTarget* target = nullptr;
        exports::ExportOptions options;
        ExportDestination destination = {};
    };

    using Callback = std::function<void(const Result<PreparedExport>& result)>;

    ExportGenerator(Callback onFinished, QObject* parent);

    /// Replaces any earlier request. If `awaitsPause` is true, starts only when no other request has followed for a
    /// moment. In a browser the export shares the window's thread, so it must not start between two keys.
    void request(Request request, bool awaitsPause);
    /// Returns true until the result of the latest request has been reported.
    bool isBusy() const { return m_isRunning || m_waiting.has_value(); }

private:
    void startWaitingRequest();

    Callback m_onFinished;
    std::optional<Request> m_waiting;
    QTimer m_pauseTimer{this};
    bool m_isRunning = false;
};

} // namespace halab::app
