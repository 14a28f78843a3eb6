#include "common/render_tools.h"

#include "base/regex.h"
#include "base/text.h"
#include "deploy/sources/folders.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QProcess>
#include <QStandardPaths>

#include <chrono>
#include <vector>

namespace halab::app {

namespace {

/// Returns the ways to call `tool`, in order of preference.
std::vector<std::string> invocationsOf(deploy::RenderCommand::Tool tool)
{
    if (tool == deploy::RenderCommand::Tool::Helm)
        return {"helm template"};
    if (tool == deploy::RenderCommand::Tool::Kustomize)
        return {"kustomize build", "kubectl kustomize"};
    return {"docker compose", "docker-compose"};
}

Result<std::string> captureToolOutput([[maybe_unused]] const QString& program,
    [[maybe_unused]] const QStringList& arguments, [[maybe_unused]] const std::string& input)
{
#if QT_CONFIG(process)
    constexpr qsizetype outputBytesMax = 16 * 1024 * 1024, messageBytesMax = 600;
    constexpr int pollMilliseconds = 100;
    QProcess process;
    // Go trusts PWD, which may lead through a symbolic link and would then not match our paths.
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.remove(QStringLiteral("PWD"));
    process.setProcessEnvironment(environment);
    process.start(program, arguments);
    if (!process.waitForStarted())
        return fail(ErrorKind::Io, process.errorString().toStdString());
    process.write(QByteArray::fromStdString(input));
    process.closeWriteChannel();
    const QDeadlineTimer deadline(std::chrono::minutes{2});
    QByteArray message;
    do {
        process.waitForFinished(pollMilliseconds);
        message = (message + process.readAllStandardError()).right(messageBytesMax);
        if (deadline.hasExpired() || process.bytesAvailable() > outputBytesMax) {
            process.kill();
            process.waitForFinished();
            return fail(ErrorKind::Limit, "it took more than 2 minutes, or wrote more than 16 MiB");
        }
    } while (process.state() != QProcess::NotRunning);
    if (process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0)
        return fail(ErrorKind::InvalidInput, message.simplified().toStdString());
    return process.readAllStandardOutput().toStdString();
#else
    return fail(ErrorKind::Unsupported, "this build cannot start programs");
#endif
}

} // namespace

Result<std::string> runRenderTool(const deploy::RenderCommand& command)
{
    const auto invocations = invocationsOf(command.tool);
    std::vector<std::string> failures;
    for (const std::string& invocation : invocations) {
        QStringList words = QString::fromStdString(invocation).split(u' ');
        const QString program = QStandardPaths::findExecutable(words.takeFirst());
        if (program.isEmpty())
            continue;
        for (const std::string& argument : command.arguments)
            words << QString::fromStdString(argument);
        const auto output = captureToolOutput(program, words, command.standardInput);
        if (output)
            return withRelativeComposePaths(*output, command.folder);
        failures.push_back(invocation + " failed: " + output.error().message);
    }
    if (failures.empty())
        return fail(ErrorKind::NotFound, "--render needs " + joined(invocations, " or ") + ", which is not installed");
    return fail(ErrorKind::InvalidInput, joined(failures, "; "));
}

std::string withRelativeComposePaths(const std::string& text, const std::string& folder)
{
    static const Regex hostPath = *Regex::compile("^ +((source|file|context): /|- /.*:/.*:r[ow]$)");
    if (!text.contains("\nservices:\n"))
        return text;
    const QDir base(QDir(QString::fromStdString(folder)).absolutePath());
    auto lines = splitAt(text, '\n');
    for (std::string& line : lines) {
        const auto start = line.find('/');
        if (hostPath.matches(line) && deploy::commonFolder(line.substr(start), base.path().toStdString() + "/") != "/")
            line = line.substr(0, start) + "./" +
                base.relativeFilePath(QString::fromStdString(line.substr(start))).toStdString();
    }
    return joined(lines, "\n");
}

} // namespace halab::app
